package io.pacekeeper.compatibility.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobLedger.OpenTimes;
import io.pacekeeper.jobs.status.JobLedger.Reason;
import io.pacekeeper.runtime.NodeBuilder;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;

/**
 * The recorded application whose jobs are behind. The dunning has three open due times of a former
 * schedule, the archive is in a run with a grace, and the survey is turned off.
 */
final class Arrears {
  static final String BACKUP = "arrears.backup";

  /** The recorded node. */
  static final String NODE = "node1";

  private static final Set<Integer> FAILING_RUNS = Set.of(1, 2, 4);

  private final Queue<Instant> dunned = new ConcurrentLinkedQueue<>();
  private final Queue<Instant> archived = new ConcurrentLinkedQueue<>();

  static final class Survey {
    @HaJob(value = "survey", cron = "-")
    public void send() {}
  }

  /** Brings that state about, and returns the lines that are saved of it. */
  static List<String> record(Supplier<NodeBuilder<?>> builder, Callable<List<String>> save)
      throws Exception {
    AtomicInteger runs = new AtomicInteger();
    Job often =
        Job.fixedRate("dunning", Duration.ofSeconds(1), run -> dun(run, runs.incrementAndGet()));
    Job survey = Job.fixedRate("survey", Office.RARELY, run -> {});
    try (HaNode node =
        builder.get().resource(often.catchUp(1_000).build()).resource(survey.build()).join()) {
      patiently().until(() -> runs.get() > 4);
    }
    CountDownLatch saved = new CountDownLatch(1);
    try (HaNode node = join(builder.get(), run -> {}, run -> saved.await())) {
      try {
        patiently()
            .until(() -> node.isActive("dunning") && Office.job(node, "archive").isRunning());
        return patiently()
            .until(
                save,
                lines ->
                    Stream.of("\"grace\":", "\"turnedOff\":[{")
                        .allMatch(lines.toString()::contains));
      } finally {
        saved.countDown();
      }
    }
  }

  /** Notes each failed due time in a checkpoint, so that a test need not trust the ledger. */
  private static void dun(JobRun run, int number) throws IOException {
    if (FAILING_RUNS.contains(number)) {
      run.activation().checkpoints().save("failed" + number, run.dueTime().toString());
      throw new IOException("no letter was sent", new IllegalStateException("no paper"));
    }
  }

  private static HaNode join(NodeBuilder<?> node, Job.Body dunning, Job.Body archive) {
    Job.annotated(new Survey()).forEach(node::resource);
    return node.resource(Job.fixedRate("dunning", Office.RARELY, dunning).catchUp(1_000).build())
        .resource(Job.fixedRate("archive", Office.RARELY, archive).catchUp(0).build())
        .join();
  }

  private HaNode join(NodeBuilder<?> node) {
    return join(node, run -> dunned.add(run.dueTime()), run -> archived.add(run.dueTime()));
  }

  /** Checks that the archive waits for its grace until the death of its node is confirmed. */
  void assertThatItGoesOnAfterALostHost(NodeBuilder<?> builder, Pk pk)
      throws ReflectiveOperationException {
    try (HaNode node = join(builder)) {
      assertThatTheDunningIsMadeUp(node, Reason.FAILED);
      await("the wait for the grace")
          .during(Duration.ofSeconds(2))
          .until(() -> !node.isActive("archive") && Office.job(node, "archive").isRunning());

      pk.run("fence", "confirm", NODE, "--force");

      assertThatTheArchiveIsMadeUp(node, Reason.INTERRUPTED);
    }
  }

  /** Checks that no grace is left, and that what may have run since the backup is withheld. */
  void assertThatItGoesOnAfterARestore(NodeBuilder<?> builder) {
    try (HaNode node = join(builder)) {
      assertThatTheDunningIsMadeUp(node, Reason.WITHHELD);
      assertThatTheArchiveIsMadeUp(node, Reason.WITHHELD);
    }
  }

  private void assertThatTheDunningIsMadeUp(HaNode node, Reason reason) {
    awaitOpenTimes(node, "dunning", reason);
    var noted = node.admin().checkpoints("dunning").get(0).values();
    List<Instant> failed =
        FAILING_RUNS.stream()
            .map(run -> Instant.parse(noted.get("failed" + run)))
            .sorted()
            .toList();
    JobLedger ledger = ledger(node, "dunning");
    assertThat(ledger.open())
        .extracting(OpenTimes::first, OpenTimes::last, OpenTimes::count)
        .startsWith(
            tuple(failed.get(0), failed.get(1), 2L), tuple(failed.get(2), failed.get(2), 1L));
    assertThat(ledger.runs())
        .filteredOn(run -> failed.contains(run.dueTime()))
        .hasSize(3)
        .allSatisfy(run -> assertThat(run.causes()).last().asString().contains("no paper"));
    // The job becomes due again in the end.
    Instant next = failed.get(0).plus(Office.RARELY);
    assertThat(dunned).filteredOn(next::isAfter).isEmpty();

    runOpenTimes(node, "dunning");

    assertThat(dunned).filteredOn(next::isAfter).containsExactlyElementsOf(failed);
  }

  private void assertThatTheArchiveIsMadeUp(HaNode node, Reason reason) {
    awaitOpenTimes(node, "archive", reason);
    JobLedger.Entry recorded = ledger(node, "archive").runs().get(0);
    assertThat(recorded.node()).isEqualTo(NODE);
    assertThat(archived).isEmpty();

    runOpenTimes(node, "archive");

    assertThat(archived).containsExactly(recorded.dueTime());
  }

  private static void awaitOpenTimes(HaNode node, String job, Reason reason) {
    patiently()
        .untilAsserted(() -> {
          assertThat(StoredClusterTest.started(node.status())).contains(job);
          assertThat(ledger(node, job).open()).extracting(OpenTimes::reason).containsOnly(reason);
        });
  }

  private static void runOpenTimes(HaNode node, String job) {
    node.admin().runJob(job).open().applyAndWait(Office.TIMEOUT);
    assertThat(ledger(node, job).openCount()).isZero();
  }

  private static JobLedger ledger(HaNode node, String job) {
    return JobLedger.of(node.admin().checkpoints(job).get(0)).orElseThrow();
  }

  private static ConditionFactory patiently() {
    return await().atMost(Office.TIMEOUT).ignoreExceptions();
  }
}
