package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.core.status.ClusterHistory.Event;
import io.pacekeeper.jobs.Job;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The history says who did what, why, until when and with which outcome, and does not forget. */
class WhoDidWhatTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final String VIA = ", via ClusterAdmin";

  private final MemoryWorld world = new MemoryWorld(Duration.ofSeconds(30));
  @AutoClose private final TestCluster cluster = new TestCluster(3, world);
  private final ClusterAdmin ann = cluster.admin().as("ann");
  private final ClusterAdmin bob = cluster.admin().as("bob");
  private volatile boolean ledgerFails;

  @BeforeEach
  void start() {
    cluster.start(node ->
        node.resource(
                Resource.whileOpen("ledger", _ -> startLedger())
                    .prefers("node1", 10)
                    .stickiness(100)
                    .build())
            .resource(Resource.whileOpen("disk", _ -> () -> {}).group("data", 1).build())
            .resource(Resource.whileOpen("files", _ -> () -> {}).group("data", 2).build())
            .resource(Job.cron("billing", "0 0 3 1 6 *", _ -> {}).build()));
    cluster.advance(MINUTE);
  }

  private AutoCloseable startLedger() throws IOException {
    if (ledgerFails) {
      throw new IOException("no disk");
    }
    return () -> {};
  }

  /** Returns the changes of people, each as "author: text". */
  private List<String> changes() {
    return world.view().history().events().stream()
        .filter(event -> event.kind().equals("change") && !event.by().startsWith("node"))
        .map(event -> event.by() + ": " + event.text())
        .toList();
  }

  @Test
  void whoHasDrainedANodeOutlastsTheNode() {
    ann.standby("node3").because("new disk").apply();
    ann.endStandby("node3").apply();

    cluster.node("node3").close();
    cluster.advance(MINUTE.multipliedBy(5));

    assertThat(world.view().status().nodes()).hasSize(2);
    assertThat(changes())
        .containsExactly(
            "ann: standby of node3 (reason: new disk)" + VIA,
            "ann: unstandby of node3 (ends the request of ann)" + VIA);
    assertThat(world.view().history().events())
        .filteredOn(event -> "node3".equals(event.node()))
        .extracting(Event::by)
        .contains("ann");
  }

  @Test
  void theEndOfEverybodysRequestsNamesTheirOwners() {
    ann.disable("ledger").apply();
    ann.disable("ledger").ownedBy("backup").apply();
    bob.enable("ledger").ofEverybody().apply();

    assertThat(changes())
        .containsExactly(
            "ann: disable of ledger" + VIA,
            "ann: disable of ledger (owner: backup)" + VIA,
            "bob: enable of ledger (ends the request of ann; ends the request of backup)" + VIA);
  }

  @Test
  void theDisableOfAJobIsAPause() {
    ann.disable("billing").because("wrong prices").apply();
    ann.enable("billing").apply();

    assertThat(changes())
        .containsExactly(
            "ann: pause of billing (reason: wrong prices)" + VIA,
            "ann: resume of billing (ends the request of ann)" + VIA);
  }

  @Test
  void aTimedRequestHasItsEndAndALineWhenItExpires() {
    ann.disable("data").lasting(MINUTE).apply();
    bob.ban("ledger", "node3").lasting(MINUTE.multipliedBy(2)).apply();
    assertThat(changes()).hasSize(2).allMatch(line -> line.contains("(until 2026-01-01T00:0"));

    cluster.advance(MINUTE.multipliedBy(3));

    assertThat(changes())
        .hasSize(4)
        .endsWith(
            "ann: the disable of data that ann had requested has expired",
            "bob: the ban of ledger from node3 has expired");
  }

  @Test
  void aRequestThatWasEndedOrProlongedDoesNotExpire() {
    ann.standby("node3").lasting(MINUTE).apply();
    bob.endStandby("node3").ofEverybody().apply();
    ann.disable("data").lasting(MINUTE).apply();
    ann.disable("data").apply();
    ann.ban("ledger", "node3").lasting(MINUTE).apply();
    ann.clear("ledger").apply();
    ann.move("ledger", "node2").apply();

    cluster.advance(MINUTE.multipliedBy(30));

    assertThat(changes()).hasSize(7).noneMatch(line -> line.contains("expired"));
  }

  @Test
  void aMoveIsOneLineWithTheOutcomeThatItsCallerGot() {
    List<String> messages = ann.move("ledger", "node2").apply().messages();
    ledgerFails = true;
    Throwable failure = catchThrowable(bob.move("ledger", "node3")::apply);

    assertThat(changes())
        .satisfiesExactly(
            done ->
                assertThat(done)
                    .startsWith("ann: move of ledger to node2" + VIA + "; done: ")
                    .endsWith(messages.getLast()),
            failed ->
                assertThat(failed)
                    .isEqualTo(
                        "bob: move of ledger to node3"
                            + VIA
                            + "; failed: "
                            + failure.getMessage()));
  }

  @Test
  @Tag("slow")
  void aRebalanceCountsEachMoveOnceAndNothingOfItExpires() {
    ann.standby("node3").applyAndWait(MINUTE);
    for (int i = 0; i < 42; i++) {
      Resource service = Resource.whileOpen("app" + i, _ -> () -> {}).stickiness(1000).build();
      cluster.nodes().forEach(node -> cluster.node(node).add(service));
    }
    cluster.advance(MINUTE);
    ann.endStandby("node3").applyAndWait(MINUTE);

    bob.rebalance(14).apply();
    cluster.advance(MINUTE.multipliedBy(30));

    assertThat(changes())
        .noneMatch(line -> line.contains("expired") || line.contains("until"))
        .anyMatch(line -> line.contains(" and 4 more" + VIA));
  }

  @Test
  void aRefusedOrNeedlessChangeLeavesNoTrace() {
    assertThatThrownBy(ann.move("ledger", "node9")::apply)
        .isInstanceOf(ChangeRefusedException.class);
    ann.enable("ledger").applyAndWait(MINUTE);

    assertThat(changes()).isEmpty();
  }

  @Test
  void changesThatRaceAllSucceedAndAreAllRecorded() {
    CompletableFuture<?> all =
        CompletableFuture.allOf(
            IntStream.range(0, 15)
                .mapToObj(i ->
                    ann.standby("node3")
                        .ownedBy("team" + i)
                        .applyAndWaitAsync(MINUTE)
                        .toCompletableFuture())
                .toArray(CompletableFuture[]::new));
    cluster.await(all::isDone);

    assertThat(all).isCompleted();
    assertThat(changes()).hasSize(15).allMatch(line -> line.contains("; done"));
  }

  @Test
  @Tag("slow")
  void requestedRunsDoNotCrowdOutOtherActions() {
    ann.disable("billing").apply();
    ann.enable("billing").applyAndWait(MINUTE);

    for (int i = 0; i < 110; i++) {
      bob.runJob("billing").applyAndWait(MINUTE);
    }

    assertThat(changes())
        .contains(
            "ann: pause of billing" + VIA, "-: older requests for runs are no longer all kept")
        .filteredOn(line -> line.startsWith("bob: "))
        .hasSize(100);
  }

  @Test
  @Tag("slow")
  void theLast500ActionsAreKeptAndALineSaysThatOlderOnesAreGone() {
    for (int i = 0; i < 510; i++) {
      ann.resourceMaintenance("ledger").because("step " + i).apply();
      cluster.advance(Duration.ofMillis(1));
    }

    assertThat(changes())
        .hasSize(501)
        .startsWith(
            "-: older changes are no longer all kept",
            "ann: maintenance of ledger (reason: step 10)" + VIA);
  }
}
