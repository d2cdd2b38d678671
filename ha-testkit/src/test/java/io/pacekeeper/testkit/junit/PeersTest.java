package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.CheckpointRefusedException;
import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What an application with a peer port sees of an outage of the store. Time begins at midnight. */
class PeersTest {
  private static final Instant MIDNIGHT = Instant.parse("2026-01-01T00:00:00Z");

  @AutoClose private final TestCluster cluster = TestCluster.inMemory(3);
  private final List<Activation> activations = new CopyOnWriteArrayList<>();
  private final List<JobRun> runs = new CopyOnWriteArrayList<>();

  private Resource.Builder service() {
    return Resource.whileOpen(
        "ledger",
        activation -> {
          activations.add(activation);
          return () -> {};
        });
  }

  private Job minutely(long seconds) {
    return Job.cron(
        "job",
        "0 * * * * *",
        ZoneOffset.UTC,
        run -> {
          runs.add(run);
          run.activation().timer().pause(ofSeconds(seconds));
        });
  }

  private void start(Resource resource) {
    cluster.start(node -> node.peerPort(7400).outageLimit(ofMinutes(5)).resource(resource));
    cluster.advance(ofSeconds(15));
  }

  private void outage(Duration time) {
    cluster.nodes().forEach(cluster::cutOffFromStore);
    cluster.advance(time);
  }

  private void storeReturns() {
    cluster.nodes().forEach(cluster::reconnect);
    cluster.advance(ofSeconds(8));
    assertThat(cluster.node("node1").status().failures()).isEmpty();
  }

  private String minutesBegun() {
    return runs.stream()
        .map(run -> Long.toString(Duration.between(MIDNIGHT, run.dueTime()).toMinutes()))
        .collect(Collectors.joining(" "));
  }

  @Test
  void shardsStayValidAndCanBeFoundUntilTheLimit() {
    start(service().shards(4).build());
    Supplier<List<Object>> answers =
        () ->
            cluster.nodes().stream()
                .map(cluster::node)
                .<Object>map(node ->
                    List.of(
                        node.locate("ledger").orElseThrow(),
                        node.ownerOf("ledger", "acme").orElseThrow()))
                .toList();
    List<Object> before = answers.get();

    outage(ofMinutes(4));
    assertThat(answers.get()).isEqualTo(before);
    assertThat(activations).hasSize(4).allMatch(one -> one.isValid() && one.runsOnPromises());

    storeReturns();
    assertThat(answers.get()).isEqualTo(before);
    assertThat(activations).hasSize(4).allMatch(one -> one.isValid() && !one.runsOnPromises());

    outage(ofMinutes(5));
    assertThat(activations).noneMatch(Activation::isValid);
    assertThat(cluster.node("node1").ownerOf("ledger", "acme")).isEmpty();
  }

  @Test
  void aNodeThatIsCutOffLosesItsPeersTooUntilItIsConnectedAgain() {
    start(service().build());
    String first = cluster.awaitActive("ledger");

    cluster.cutOff(first);
    cluster.advance(ofSeconds(25));
    assertThat(cluster.activeOn("ledger")).hasSize(1).doesNotContain(first);

    cluster.reconnect(first);
    cluster.advance(ofSeconds(15));
    cluster.admin().move("ledger", first).sticky().applyAndWait(ofMinutes(1));
    outage(ofMinutes(1));
    assertThat(cluster.activeOn("ledger")).containsExactly(first);
    cluster.assertAtMostOneActive();
  }

  @Test
  void aNodeThatAloneHasNoStoreGivesItsServicesUpLater() {
    start(service().build());
    String first = cluster.awaitActive("ledger");

    cluster.cutOffFromStore(first);
    cluster.advance(ofSeconds(25));
    assertThat(cluster.activeOn("ledger")).containsExactly(first);

    cluster.advance(ofSeconds(30));
    assertThat(cluster.activeOn("ledger")).hasSize(1).doesNotContain(first);
    cluster.assertAtMostOneActive();
  }

  @Test
  void withoutAPortAnOutageStopsEverything() {
    start(service().build());
    cluster.rollOut(node -> node.resource(service().build()));
    cluster.advance(ofSeconds(15));

    outage(ofSeconds(20));

    assertThat(cluster.activeOn("ledger")).isEmpty();
  }

  @Test
  void aSaveIsRefusedAtOnceAndTheSameActivationSavesAgainAfterwards() {
    start(service().checkpoints().build());
    Activation ledger = activations.get(0);
    ledger.checkpoints().save("offset", "1");
    outage(ofMinutes(1));
    Instant asked = ledger.timer().now();

    assertThatThrownBy(() -> ledger.checkpoints().save("offset", "2"))
        .isInstanceOfSatisfying(
            CheckpointRefusedException.class,
            e -> assertThat(e.reason()).isEqualTo(CheckpointRefusedException.Reason.UNAVAILABLE));
    assertThat(ledger.timer().now()).isBefore(asked.plusMillis(1));
    assertThat(ledger.checkpoints().get("offset")).contains("1");

    storeReturns();
    ledger.checkpoints().save("file", "a");
    assertThat(cluster.admin().checkpoints("ledger").get(0).values())
        .isEqualTo(Map.of("offset", "1", "file", "a"));
    assertThat(activations).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"0, 1 4", "1, 1 4", "2, 1 3 4"})
  @Tag("slow")
  void noRunBeginsAndWhatWasMissedFollowsThePolicy(int catchUp, String expected) {
    start(minutely(1).catchUp(catchUp).build());
    cluster.advanceToNextRun("job");

    outage(ofSeconds(190));
    assertThat(minutesBegun()).isEqualTo("1");
    storeReturns();

    assertThat(minutesBegun()).isEqualTo(expected);
    assertThat(runs).extracting(JobRun::fencingToken).containsOnly(runs.get(0).fencingToken());
  }

  @Test
  void aRunGoesOnAndItsEndIsStoredAfterwards() {
    start(minutely(40).repeatInterrupted(true).build());
    cluster.await(() -> !runs.isEmpty());

    outage(ofSeconds(35));
    assertThat(runs.get(0).isAskedToEnd()).isFalse();
    cluster.advance(ofSeconds(90));
    storeReturns();

    assertThat(minutesBegun()).isEqualTo("1 3");
    JobStatus stored =
        JobStatus.of(cluster.admin().checkpoints("job").get(0).values()).orElseThrow();
    assertThat(stored.lastSuccess()).isEqualTo(MIDNIGHT.plusSeconds(100));
  }

  @ParameterizedTest
  @ValueSource(strings = {"node1", "node2", "node3"})
  void theLateReturnOfANodeWithoutASessionRestartsNothingThatDependsOnIt(String late) {
    Resource database =
        Resource.whileOpen("database", activation -> () -> {}).prefers(late, 100).build();
    Resource ledger = service().after("database").prefers(late, -100).build();
    cluster.start(node -> node.peerPort(7400).resource(database).resource(ledger));
    cluster.advance(ofSeconds(15));
    outage(ofMinutes(1));

    cluster.nodes().stream().filter(node -> !node.equals(late)).forEach(cluster::reconnect);
    cluster.advance(ofSeconds(10));
    storeReturns();

    assertThat(activations).hasSize(1).allMatch(Activation::isValid);
  }

  @Test
  void nodesThatWereClosedDuringAnOutageDoNotWaitForTheLimit() {
    start(service().build());
    outage(ofSeconds(1));
    cluster.nodes().forEach(node -> cluster.node(node).close());
    cluster.advance(ofSeconds(15));
    Instant back = activations.get(0).timer().now();

    cluster.restart("node2");
    cluster.awaitActive("ledger");

    assertThat(activations.get(1).timer().now()).isBefore(back.plusSeconds(25));
    cluster.assertAtMostOneActive();
  }

  @Test
  void restartsDoNotBeginTheWaitForLostWitnessesAgain() {
    start(service().build());
    cluster.nodes().forEach(cluster::crash);
    String first = cluster.addNode(node -> node.peerPort(7400).resource(service().build()));
    cluster.advance(ofMinutes(4));
    cluster.crash(first);
    cluster.restart(first);
    assertThat(cluster.activeOn("ledger")).isEmpty();

    cluster.advance(ofSeconds(130));

    assertThat(cluster.activeOn("ledger")).containsExactly(first);
  }
}
