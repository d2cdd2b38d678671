package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.annotation.Clone;
import io.pacekeeper.api.annotation.Demote;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Promotable;
import io.pacekeeper.api.annotation.Promote;
import io.pacekeeper.api.annotation.Shards;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.runtime.annotation.AnnotatedResource;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A job in the class of a service runs only beside that service. */
class JobsOfAServiceTest {
  @AutoClose private final TestCluster cluster = TestCluster.inMemory(3);

  /** The nodes of the runs, and of those that have found their object stopped. */
  private final List<String> runs = new CopyOnWriteArrayList<>();

  private final List<String> strays = new CopyOnWriteArrayList<>();
  private final List<String> starts = new CopyOnWriteArrayList<>();
  private volatile boolean slowStarts;
  private volatile Job.Body work = run -> {};

  private static String node() {
    return Objects.requireNonNull(TurnThreads.current()).node();
  }

  public class Statements {
    final AtomicInteger open = new AtomicInteger();

    @HaJob(value = "statement", fixedDelay = "1s")
    public void write(JobRun run) throws Exception {
      (open.get() > 0 ? runs : strays).add(node());
      work.run(run);
    }
  }

  @HaResource("ledger")
  public class Ledger extends Statements {
    @Start
    public void start(Activation activation) throws InterruptedException {
      starts.add(node());
      activation.timer().pause(ofSeconds(slowStarts ? 10 : 0));
      open.incrementAndGet();
    }

    @Stop
    public void stop(Activation activation) {
      open.decrementAndGet();
    }

    @Monitor(interval = "1s")
    public boolean works(Activation activation) {
      return true;
    }
  }

  @HaResource(value = "ledger", group = "books", groupPosition = 1)
  public class Grouped extends Ledger {}

  @Clone(max = 2)
  public class Cloned extends Ledger {}

  @Shards(2)
  public class Sharded extends Ledger {}

  @HaResource("ledger")
  @Promotable
  public class Replicated extends Statements {
    @Start
    public void start() {}

    @Stop
    public void stop() {}

    @Promote
    public void promote() {
      starts.add(node());
      open.incrementAndGet();
    }

    @Demote
    public void demote() {
      open.decrementAndGet();
    }

    @Monitor(interval = "1s", role = Role.PROMOTED)
    public boolean works() {
      return true;
    }
  }

  private void declare(String kind, NodeBuilder<?> node) {
    node.resource(
        switch (kind) {
          case "group" -> new Grouped();
          case "clone" -> new Cloned();
          case "shards" -> new Sharded();
          case "primary" -> new Replicated();
          default -> new Ledger();
        });
    if (kind.equals("group")) {
      node.resource(Resource.whileOpen("audit", activation -> () -> {}).group("books", 2).build());
    }
  }

  /** Returns the node of the first run. */
  private String start(String kind) {
    cluster.start(node -> declare(kind, node));
    return awaitRun();
  }

  private String awaitRun() {
    int before = runs.size();
    cluster.await(() -> runs.size() > before || !strays.isEmpty());
    assertThat(strays).isEmpty();
    return runs.get(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"single", "group", "clone", "shards", "primary"})
  void theJobFollowsItsServiceThroughAShutdownAndACrash(String kind) {
    String first = start(kind);

    cluster.node(first).close();
    String second = awaitRun();
    cluster.restart(first);
    cluster.crash(second);
    awaitRun();
    cluster.advance(ofSeconds(30));

    assertThat(strays).isEmpty();
    cluster.assertAtMostOneActive("statement");
  }

  @ParameterizedTest
  @ValueSource(strings = {"single", "group", "clone", "shards", "primary"})
  void noRunBeginsWhileTheServiceIsDisabled(String kind) {
    start(kind);

    cluster.admin().disable("ledger").applyAndWait(ofMinutes(1));
    runs.clear();
    cluster.advance(ofSeconds(30));

    assertThat(runs).isEmpty();
    assertThat(strays).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"single", "group", "clone", "shards", "primary"})
  void aRunIsAskedToEndWhenTheServiceBesideItFails(String kind) {
    AtomicBoolean asked = new AtomicBoolean();
    work =
        run -> {
          try {
            while (!asked.get() && !run.isAskedToEnd()) {
              run.activation().timer().pause(Duration.ofMillis(100));
            }
          } finally {
            asked.set(run.isAskedToEnd() || asked.get());
          }
        };
    String node = start(kind);

    cluster.failMonitor("ledger", node);
    cluster.advance(ofSeconds(2));

    assertThat(asked).isTrue();
    awaitRun();
  }

  @ParameterizedTest
  @ValueSource(strings = {"single", "shards", "primary"})
  @Tag("slow")
  void runsThatKeepFailingNeverMoveTheService(String kind) {
    work =
        run -> {
          run.activation().timer().pause(ofMinutes(1));
          throw new IOException("planted");
        };
    String node = start(kind);
    cluster.advance(ofSeconds(5));
    starts.clear();

    cluster.advance(ofMinutes(15));

    assertThat(starts).isEmpty();
    assertThat(runs).hasSizeGreaterThan(10).containsOnly(node);
    work = run -> {};
  }

  @ParameterizedTest
  @ValueSource(strings = {"single", "group", "shards", "primary"})
  @Tag("slow")
  void aJobThatIsBannedForItsFailuresWaitsBesideTheService(String kind) {
    start(kind);
    cluster.advance(ofSeconds(5));
    work = run -> run.activation().failed("planted");
    starts.clear();

    cluster.advance(ofMinutes(1));
    work = run -> {};
    cluster.advance(ofMinutes(6));

    assertThat(starts).isEmpty();
    awaitRun();
  }

  @ParameterizedTest
  @ValueSource(strings = {"single", "group", "clone", "shards"})
  void noRunBeginsWhileTheServiceBesideItRestarts(String kind) {
    String node = start(kind);
    slowStarts = true;

    cluster.failMonitor("ledger", node);
    cluster.advance(ofSeconds(30));

    awaitRun();
  }

  @HaResource("store")
  @Promotable
  public static class Store {
    private final int entries;

    Store(int entries) {
      this.entries = entries;
    }

    @Start
    public void start(Activation activation) {
      activation.promotionScore(entries);
    }

    @Stop
    public void stop() {}

    @Promote
    public void promote() {}

    @Demote
    public void demote() {}
  }

  public static class CompactedStore extends Store {
    CompactedStore(int entries) {
      super(entries);
    }

    @HaJob(value = "compact", fixedRate = "1h")
    public void compact() {}
  }

  @Test
  void aNewJobDoesNotPromoteTheStaleReplicaThatAloneHasItsCode() {
    cluster.start(node -> node.resource(new Store(1000)));
    String primary = cluster.awaitPrimary("store");

    String canary = cluster.addNode(node -> node.resource(new CompactedStore(10)));
    cluster.advance(ofSeconds(30));
    assertThat(cluster.awaitPrimary("store")).isEqualTo(primary);

    cluster.crash(primary);
    cluster.advance(ofSeconds(30));
    assertThat(cluster.awaitPrimary("store")).isNotIn(primary, canary);
  }

  @Test
  void aNewJobWaitsUntilTheRolloutBringsItsServiceToItsCode() {
    cluster.start(node -> node.resource(AnnotatedResource.of(new Ledger())));
    String home = cluster.awaitActive("ledger");

    cluster.addNode(node -> node.resource(new Ledger()));
    cluster.advance(ofSeconds(30));
    assertThat(starts).containsExactly(home);

    cluster.rollOut(node -> node.resource(new Ledger()));
    assertThat(awaitRun()).isEqualTo(cluster.awaitActive("ledger"));
  }

  private void assertWaitsForTheRollout(String node) {
    cluster.advance(ofMinutes(2));
    ClusterStatus status = cluster.node(node).status();
    assertThat(status.health()).as(status.toText()).isEqualTo(ClusterStatus.Health.HEALTHY);
    assertThat(status.warningDetails())
        .filteredOn(warning -> warning.text().contains("job statement does not run"))
        .extracting(Warning::kind)
        .containsExactly(Warning.Kind.ROLLOUT);
  }

  @ParameterizedTest(name = "it was turned off: {0}")
  @ValueSource(booleans = {false, true})
  void theWaitOfANewJobIsARolloutAndNoFailure(boolean turnedOff) {
    cluster.start(node -> {
      node.resource(AnnotatedResource.of(new Ledger()));
      if (turnedOff) {
        node.resource(Resource.turnedOffJob("statement"));
      }
    });
    cluster.awaitActive("ledger");

    assertWaitsForTheRollout(cluster.addNode(node -> node.resource(new Ledger())));
  }

  @Test
  void theWaitOfAJobThatAReleaseRemovesIsARolloutAndNoFailure() {
    String home = start("single");
    String updated = cluster.addNode(node -> node.resource(AnnotatedResource.of(new Ledger())));

    for (String old : List.of("node1", "node2", "node3")) {
      cluster.admin().ban("ledger", old).apply();
    }

    assertThat(cluster.awaitMove("ledger", home)).isEqualTo(updated);
    assertWaitsForTheRollout(updated);
  }

  @Test
  void aJobThatCannotRunBesideItsServiceIsMissingAlsoDuringARollout() {
    String home = start("single");
    cluster.addNode(node -> node.resource(AnnotatedResource.of(new Ledger())));

    cluster.admin().ban("statement", home).apply();
    cluster.advance(ofMinutes(2));

    assertThat(cluster.node(home).status().health()).isEqualTo(ClusterStatus.Health.FAILED);
  }

  @Test
  void aPauseOfTheJobLeavesTheServiceAlone() {
    String node = start("single");

    cluster.admin().disable("statement").applyAndWait(ofMinutes(1));

    assertThat(cluster.activeOn("ledger")).containsExactly(node);
    assertThat(starts).hasSize(1);
  }

  @Test
  void aNodeAddsAndRemovesTheJobTogetherWithItsService() {
    cluster.start(node -> {});
    cluster.node("node2").add(new Ledger());
    assertThat(awaitRun()).isEqualTo("node2");

    cluster.node("node2").remove("ledger");
    cluster.advance(ofSeconds(30));

    assertThat(cluster.activeOn("statement")).isEmpty();
    cluster.node("node2").add(new Ledger());
    assertThat(awaitRun()).isEqualTo("node2");
  }

  @Test
  void aNodeThatRefusesTheJobDoesNotKeepItsService() {
    cluster.start(node -> Job.annotated(new Statements()).forEach(node::resource));

    assertThatThrownBy(() -> cluster.node("node1").add(new Ledger()))
        .hasMessageContaining("already has a resource statement");
    cluster.advance(ofSeconds(5));

    assertThat(starts).isEmpty();
  }

  @Test
  void aReleaseThatTiesTheJobBringsItToTheService() {
    cluster.start(node -> {
      Ledger ledger = new Ledger();
      node.resource(AnnotatedResource.of(ledger));
      Job.annotated(new Statements()).forEach(node::resource);
    });
    cluster.awaitActive("ledger");

    cluster.rollOut(node -> node.resource(new Ledger()));
    cluster.advance(ofSeconds(5));
    strays.clear();

    assertThat(awaitRun()).isEqualTo(cluster.awaitActive("ledger"));
    assertThat(cluster.node("node1").status().warnings()).isEmpty();
  }
}
