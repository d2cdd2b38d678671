package io.pacekeeper.lab.processes;

import static io.pacekeeper.lab.processes.EvidenceCluster.patiently;
import static io.pacekeeper.lab.processes.PinnedAndManualJobs.HOME;
import static io.pacekeeper.lab.processes.PinnedAndManualJobs.MANUAL;
import static io.pacekeeper.lab.processes.PinnedAndManualJobs.PINNED;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.io.CleanupMode.ON_SUCCESS;

import io.pacekeeper.api.Explanation.NodeCase;
import io.pacekeeper.api.Resource;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.HistoryDocument.Entry;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.lab.processes.UpgradedCluster.Run;
import io.pacekeeper.postgresql.connection.Schema;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * All real JVMs of a cluster are upgraded from 0.9.0 or 0.6.0, and then all are taken back.
 *
 * <p>This runs with three nodes on both stores. Each version runs due times that the other has left
 * open. Each due time has to succeed once, and each shard has to get its last checkpoint.
 */
@Tag("thorough")
@Isolated
class DowngradeTest {
  private static final String TODAY = System.getProperty("java.class.path");
  private static final List<String> NODES = List.of("node1", "node2", "node3");
  private static final int RELEASED_FEATURE_SET = 12;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** Runs on both versions: {@link UpgradedNode} with further jobs, whose runs can fail. */
  static final class Application {
    static final String JOB = "dunning";
    static final Duration RATE = Duration.ofSeconds(1);

    /** A job with {@code exactlyOnce} and no other option, on PostgreSQL. */
    static final String ONCE = "charging";

    /** Has more shards on a node than an entry of the history names. */
    static final String SHARDED = "tenant";

    /** Has a byte for each run that is to fail, including those that have failed. */
    static final String JAMS = "jams";

    /** The due time of each run that has failed. */
    static final String FAILED = "failed";

    /** The due time of each run that has succeeded. */
    static final String DONE = "done";

    public static void main(String[] arguments) throws IOException {
      Job job = Job.fixedRate(JOB, RATE, run -> dun(run, Path.of(arguments[2]))).catchUp(1_000);
      NodeBuilder<?> withDefaults = JobUpgradeTest.Application.builder(arguments[0], arguments[1]);
      if (isPostgres(arguments[0])) {
        withDefaults.resource(
            Job.fixedRate(ONCE, RATE, run -> charge(run, arguments[0])).exactlyOnce(true).build());
      }
      withDefaults.resource(Resource.whileOpen(SHARDED, shard -> () -> {}).shards(18).build());
      PinnedAndManualJobs.of(arguments[1], Path.of(arguments[2])).forEach(withDefaults::resource);
      UpgradedNode.run(withDefaults.resource(job.build()), arguments);
    }

    static boolean isPostgres(String store) {
      return store.startsWith("jdbc:");
    }

    private static void charge(JobRun run, String url) throws SQLException {
      try (Connection work = DriverManager.getConnection(url);
          Statement insert = work.createStatement()) {
        work.setAutoCommit(false);
        run.complete(work);
        insert.execute("insert into charge values ('" + run.dueTime() + "')");
        work.commit();
      }
    }

    private static void dun(JobRun run, Path folder) throws IOException {
      boolean fails =
          Files.readAllLines(folder.resolve(FAILED)).size() < Files.size(folder.resolve(JAMS));
      Files.writeString(folder.resolve(fails ? FAILED : DONE), run.dueTime() + "\n", APPEND);
      if (fails) {
        throw new IOException("the printer is jammed");
      }
    }
  }

  @TempDir(cleanup = ON_SUCCESS)
  Path folder;

  @Test
  void nothingIsLostOrRepeatedWith090OnZooKeeper() throws Exception {
    onZooKeeper(ReleasedLibrary.V0_9_0);
  }

  @Test
  void nothingIsLostOrRepeatedWith090OnPostgres() throws Exception {
    onPostgres(ReleasedLibrary.V0_9_0);
  }

  @Test
  void nothingIsLostOrRepeatedWith060OnZooKeeper() throws Exception {
    onZooKeeper(ReleasedLibrary.V0_6_0);
  }

  @Test
  void nothingIsLostOrRepeatedWith060OnPostgres() throws Exception {
    onPostgres(ReleasedLibrary.V0_6_0);
  }

  private void onZooKeeper(String commit) throws Exception {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder.resolve("zookeeper"))) {
      server.start();
      upgradeAllAndTakeAllBack(commit, server.connectString());
    }
  }

  private void onPostgres(String commit) throws Exception {
    assumeTrue(
        PostgresServer.installed(), "PostgreSQL is not installed: apt-get install postgresql");
    try (PostgresServer server = new PostgresServer()) {
      server.query("create table charge (due text)");
      upgradeAllAndTakeAllBack(commit, server.url());
      assertThat(server.query(Schema.STATE)).containsExactly("2");
    }
  }

  private void upgradeAllAndTakeAllBack(String commit, String store) throws Exception {
    String released = ReleasedLibrary.classPath(commit);
    for (String file : List.of(Application.JAMS, Application.FAILED, Application.DONE)) {
      Files.createFile(folder.resolve(file));
    }
    Files.createFile(folder.resolve(PinnedAndManualJobs.RUNS));
    try (UpgradedCluster cluster = new UpgradedCluster(Application.class, store, folder)) {
      for (String node : NODES) {
        cluster.join(node, released);
      }
      try (ClusterClient client = cluster.client()) {
        failTwoRuns();
        Instant oldest = awaitOpenTimes(client, 2).get(0);

        Files.createFile(folder.resolve(PinnedAndManualJobs.ANNOTATED));
        cluster.restart(TODAY, NODES);
        awaitPinAndManualSchedule(client);
        Instant upgraded = Instant.now();
        Instant requested = failARequestedRun(client);
        awaitOpenTimes(client, 2);
        client.admin().runJob(Application.JOB).due(oldest).applyAndWait(TIMEOUT);
        failTwoRuns();
        awaitOpenTimes(client, 3);
        assertThat(client.view().document(DocumentKey.CONFIG, ConfigDocument.class).featureSet())
            .isEqualTo(RELEASED_FEATURE_SET);
        List<Instant> missed = Application.isPostgres(store) ? missCharges(client) : List.of();
        Entry summary = stopShards(client);
        Instant takenBack = awaitPinnedRunsSince(upgraded);

        Files.delete(folder.resolve(PinnedAndManualJobs.ANNOTATED));
        cluster.restart(released, NODES);
        runOnlyTheOpenTimeOfTheManualPeriod(client, requested, upgraded, takenBack);
        awaitOpenTimes(client, 3);
        assertThat(history(client))
            .as("the release has read the history, and added to it")
            .anyMatch(entry -> entry.text().equals(summary.text()))
            .last()
            .matches(entry -> entry.number() > summary.number());
        client.admin().runJob(Application.JOB).open().applyAndWait(TIMEOUT);
        awaitOpenTimes(client, 0);
        if (Application.isPostgres(store)) {
          client.admin().runJob(Application.ONCE).open().apply();
          patiently()
              .untilAsserted(
                  () ->
                      assertThat(PostgresServer.query(store, "select due from charge"))
                          .map(Instant::parse)
                          .containsAll(missed)
                          .doesNotHaveDuplicates());
        }
      }
      assertThatThePinIsGoneAndNoExportWasLost(cluster);
      cluster.assertThatNothingWasLost();
      assertThat(cluster.runs()).extracting(Run::due).doesNotHaveDuplicates();
      List<Instant> done = dueTimes(Application.DONE);
      assertThat(done)
          .as("each due time has succeeded once")
          .containsExactlyInAnyOrderElementsOf(
              between(Collections.min(done), Collections.max(done)));
    }
  }

  private void awaitPinAndManualSchedule(ClusterClient client) {
    Instant now = Instant.now();
    patiently()
        .untilAsserted(
            () -> {
              assertThat(client.explain(PINNED).nodes())
                  .as("the nodes that the stored constraints allow")
                  .filteredOn(node -> node.score() >= 0)
                  .map(NodeCase::node)
                  .containsExactly(HOME);
              assertThat(runsOf(PINNED, now, Instant.MAX)).map(Run::node).contains(HOME);
              assertThat(JobStatus.of(client.admin().checkpoints(MANUAL).get(0).values()))
                  .map(JobStatus::nextDue)
                  .contains(Instant.parse("9999-01-01T00:00:00Z"));
            });
  }

  /** Returns the due time that the run leaves open. */
  private Instant failARequestedRun(ClusterClient client) throws IOException {
    Path jam = Files.createFile(folder.resolve(PinnedAndManualJobs.JAM));
    client.admin().runJob(MANUAL).apply();
    List<Instant> open =
        patiently()
            .until(() -> openTimes(client, MANUAL, JobLedger.Reason.FAILED), all -> !all.isEmpty());
    Files.delete(jam);
    return open.get(0);
  }

  /** Returns the present, once the manual job's former schedule would have had some due times. */
  private Instant awaitPinnedRunsSince(Instant upgraded) throws IOException {
    patiently().until(() -> runsOf(PINNED, upgraded, Instant.MAX).size() >= 3);
    assertThat(runsOf(PINNED, upgraded, Instant.MAX)).map(Run::node).containsOnly(HOME);
    return Instant.now();
  }

  private void runOnlyTheOpenTimeOfTheManualPeriod(
      ClusterClient client, Instant requested, Instant from, Instant until) throws IOException {
    Instant now = Instant.now();
    patiently().until(() -> !runsOf(MANUAL, now, Instant.MAX).isEmpty());
    assertThat(runsOf(MANUAL, from, until)).map(Run::due).containsExactly(requested);
    assertThat(openTimes(client, MANUAL, JobLedger.Reason.values())).containsExactly(requested);
    assertThat(JobLedger.of(client.admin().checkpoints(MANUAL).get(0)).orElseThrow().skipped())
        .noneMatch(span -> span.last().isAfter(from) && span.first().isBefore(until));

    client.admin().runJob(MANUAL).due(requested).applyAndWait(TIMEOUT);

    assertThat(runsOf(MANUAL, from, until)).map(Run::due).containsExactly(requested, requested);
    assertThat(openTimes(client, MANUAL, JobLedger.Reason.values())).isEmpty();
  }

  private void assertThatThePinIsGoneAndNoExportWasLost(UpgradedCluster cluster) throws Exception {
    cluster.leave(HOME);
    Instant now = Instant.now();
    patiently().until(() -> !runsOf(PINNED, now, Instant.MAX).isEmpty());
    List<Instant> due = runsOf(PINNED, Instant.MIN, now).stream().map(Run::due).toList();
    assertThat(due).isEqualTo(between(Collections.min(due), Collections.max(due)));
  }

  /** Returns the runs of one of the {@link PinnedAndManualJobs} that were due in a period. */
  private List<Run> runsOf(String job, Instant from, Instant until) throws IOException {
    return PinnedAndManualJobs.runs(folder, job).stream()
        .filter(run -> run.due().isAfter(from) && run.due().isBefore(until))
        .toList();
  }

  /** Returns an entry of the history with the list of omitted resources, which 0.6.0 lacks. */
  private static Entry stopShards(ClusterClient client) {
    long before = history(client).stream().mapToLong(Entry::number).max().orElse(0);
    client.admin().disable(Application.SHARDED).applyAndWait(TIMEOUT);
    return history(client).stream()
        .filter(entry -> entry.number() > before && entry.omitted().contains(Application.SHARDED))
        .findFirst()
        .orElseThrow();
  }

  private static List<Entry> history(ClusterClient client) {
    return client.view().document(DocumentKey.HISTORY, HistoryDocument.class).entries();
  }

  /** Pauses the job for some due times, and returns those that it then lists as missed. */
  private static List<Instant> missCharges(ClusterClient client) {
    client.admin().disable(Application.ONCE).applyAndWait(TIMEOUT);
    Instant until = Instant.now().plus(Application.RATE.multipliedBy(3));
    patiently().until(() -> Instant.now().isAfter(until));
    client.admin().enable(Application.ONCE).applyAndWait(TIMEOUT);
    return patiently()
        .until(
            () -> openTimes(client, Application.ONCE, JobLedger.Reason.MISSED),
            all -> all.size() >= 2);
  }

  private void failTwoRuns() throws IOException {
    Files.write(folder.resolve(Application.JAMS), new byte[2], APPEND);
  }

  /** Waits until the job has caught up, and its ledger lists exactly what is still to be done. */
  private List<Instant> awaitOpenTimes(ClusterClient client, int count) {
    Instant now = Instant.now();
    patiently()
        .untilAsserted(
            () -> {
              List<Instant> done = dueTimes(Application.DONE);
              List<Instant> undone = new ArrayList<>(dueTimes(Application.FAILED));
              undone.removeAll(done);
              assertThat(done).as("the job has caught up").anyMatch(now::isBefore);
              assertThat(openTimes(client))
                  .as("the open due times")
                  .isEqualTo(undone)
                  .hasSize(count);
            });
    return openTimes(client);
  }

  private static List<Instant> openTimes(ClusterClient client) {
    return openTimes(client, Application.JOB, JobLedger.Reason.values());
  }

  private static List<Instant> openTimes(
      ClusterClient client, String job, JobLedger.Reason... reasons) {
    return JobLedger.of(client.admin().checkpoints(job).get(0)).orElseThrow().open().stream()
        .filter(times -> List.of(reasons).contains(times.reason()))
        .flatMap(times -> between(times.first(), times.last()).stream())
        .toList();
  }

  private static List<Instant> between(Instant first, Instant last) {
    return Stream.iterate(first, due -> !due.isAfter(last), due -> due.plus(Application.RATE))
        .toList();
  }

  private List<Instant> dueTimes(String file) throws IOException {
    return Files.readAllLines(folder.resolve(file)).stream().map(Instant::parse).toList();
  }
}
