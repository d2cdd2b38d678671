package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.api.ChangeRefusedException.Reason;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.LossPolicy;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.admin.Change;
import io.pacekeeper.api.admin.ClusterAdmin;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The verbs of an administrator, on a cluster in memory. */
class ClusterAdminTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final TestCluster cluster = TestCluster.inMemory(3);
  private final ClusterAdmin admin = cluster.admin();

  /** The nodes on which a start of the ledger fails. */
  private final Set<String> broken = ConcurrentHashMap.newKeySet();

  private final AtomicInteger ledgerStarts = new AtomicInteger();

  @BeforeEach
  void start() {
    AtomicInteger nodes = new AtomicInteger();
    cluster.start(node -> {
      String name = "node" + nodes.incrementAndGet();
      node.resource(ledger(name).stickiness(100).prefers("node1", 50).build())
          .resource(service("mailer").prefers("node3", 500).after("ledger").build())
          .resource(
              service("invoices").group("payments", 1).stickiness(100).prefers("node2", 50).build())
          .resource(service("billing").group("payments", 2).build())
          .resource(
              service("shard")
                  .cloned(clone -> clone.max(4).nodeMax(2).globallyUnique(true))
                  .build())
          .resource(service("site").ticket("main", LossPolicy.STOP).build());
    });
    cluster.advance(MINUTE);
    assertThat(cluster.activeOn("ledger")).containsExactly("node1");
  }

  @AfterEach
  void close() {
    cluster.assertAtMostOneActive("ledger", "mailer", "invoices", "billing", "site");
    cluster.close();
  }

  private static Resource.Builder service(String id) {
    return Resource.whileOpen(id, activation -> () -> {});
  }

  private Resource.Builder ledger(String node) {
    return Resource.whileOpen(
            "ledger",
            activation -> {
              if (broken.contains(node)) {
                throw new IOException("the disk is full");
              }
              ledgerStarts.incrementAndGet();
              return () -> {};
            })
        .migrationThreshold(1);
  }

  private ClusterStatus status() {
    return cluster.node("node1").status();
  }

  private long activeShards() {
    return status().resources().stream()
        .filter(one -> one.id().startsWith("shard"))
        .mapToLong(one -> one.active().size())
        .sum();
  }

  private void assertRefused(Runnable change, Reason reason, String words) {
    String before = String.valueOf(status().lastChange());
    assertThatThrownBy(change::run)
        .isInstanceOfSatisfying(
            ChangeRefusedException.class, e -> assertThat(e.reason()).isEqualTo(reason))
        .hasMessageContaining(words);
    assertThat(String.valueOf(status().lastChange())).isEqualTo(before);
  }

  @Test
  void anApplicationMovesAServiceAndWaitsForIt() {
    HaNode node = cluster.node("node3");

    Change.Outcome outcome = node.admin().move("ledger", "node2").apply();

    assertThat(cluster.activeOn("ledger")).containsExactly("node2");
    assertThat(outcome.changed()).isTrue();
    assertThat(outcome.messages())
        .startsWith("moving ledger to node2")
        .endsWith("ledger is on node2");
    assertThat(status().toText()).contains("by application default via ClusterAdmin");
    assertThat(admin.clear("ledger").apply().changed()).as("a constraint was left").isFalse();
  }

  @Test
  void aPreviewChangesNothing() {
    assertThat(admin.move("ledger", "node2").preview())
        .anyMatch(line -> line.matches("Move +ledger.*node1 -> node2.*"));
    assertThat(admin.restart("mailer").preview())
        .satisfiesExactly(
            stop -> assertThat(stop).startsWith("Stop"),
            start -> assertThat(start).startsWith("Start"));

    cluster.advance(MINUTE);
    assertThat(ledgerStarts).hasValue(1);
  }

  @Test
  void aMemberTakesItsGroupAlong() {
    admin.move("billing").apply();

    assertThat(cluster.activeOn("invoices"))
        .hasSize(1)
        .doesNotContain("node2")
        .isEqualTo(cluster.activeOn("billing"));
  }

  @Test
  void aMoveThatWouldNotLastIsRefusedUnlessItIsSticky() {
    Change.Move move = admin.move("mailer", "node1");
    assertRefused(move::apply, Reason.NOT_POSSIBLE, "would not stay on node1");

    move.sticky(Duration.ofMinutes(2)).applyAndWait(MINUTE);
    assertThat(cluster.activeOn("mailer")).containsExactly("node1");

    assertThat(cluster.awaitMove("mailer", "node1")).isEqualTo("node3");
  }

  @Test
  void aMoveThatFailsIsUndoneAndRestoresTheStickyMoveBeforeIt() {
    admin.move("ledger", "node3").sticky().applyAndWait(MINUTE);
    broken.add("node2");

    assertThatThrownBy(admin.move("ledger", "node2")::apply)
        .isExactlyInstanceOf(HaException.class)
        .hasMessageContainingAll("the disk is full", "the move of ledger to node2 was withdrawn");

    cluster.advance(MINUTE);
    assertThat(cluster.activeOn("ledger")).containsExactly("node3");
    assertThat(admin.clear("ledger").apply().messages())
        .containsExactly("removed cli-prefer-ledger");
  }

  @Test
  void aStickyMoveThatFailsSaysThatItStays() {
    broken.add("node2");

    assertThatThrownBy(() -> admin.move("ledger", "node2").sticky().applyAndWait(MINUTE))
        .hasMessageContainingAll("the disk is full", "the move stays in force: cli-prefer-ledger");
  }

  @Test
  void aMoveThatTakesTooLongIsUndone() {
    cluster.pause("node2");

    assertThatThrownBy(() -> admin.move("ledger", "node2").applyAndWait(Duration.ofSeconds(2)))
        .hasMessageContainingAll("ledger is not on node2 after 2", "was withdrawn");

    assertThat(admin.clear("ledger").apply().changed()).isFalse();
  }

  @Test
  void aMoveEndsWhenItsTargetIsLost() {
    cluster.crash("node2");

    assertThatThrownBy(admin.move("ledger", "node2")::apply)
        .hasMessageStartingWith("node2 is not online any more");
  }

  @Test
  void aServiceThatIsAboutToLeaveIsNotThereAlready() {
    cluster.pause(Objects.requireNonNull(status().dc()).node());
    admin.move("ledger", "node2").sticky().apply();

    assertThat(admin.move("ledger", "node1").apply().changed()).isTrue();
  }

  @Test
  void aCloneWithAnInstanceOnANodeInMaintenanceIsNotRestarted() {
    admin.nodeMaintenance("node1").apply();

    assertRefused(admin.restart("shard")::apply, Reason.NOT_POSSIBLE, "node1, which is in");
  }

  @Test
  void whatIsInMaintenanceIsNeitherRestartedNorMoved() {
    admin.resourceMaintenance("mailer").apply();
    admin.resourceMaintenance("billing").apply();
    admin.resourceMaintenance("shard").apply();

    assertRefused(admin.restart("payments")::apply, Reason.NOT_POSSIBLE, "maintenance");
    assertRefused(admin.restart("shard")::apply, Reason.NOT_POSSIBLE, "maintenance");
    assertRefused(admin.restart("mailer")::apply, Reason.NOT_POSSIBLE, "maintenance");
    assertRefused(admin.move("mailer")::apply, Reason.NOT_POSSIBLE, "maintenance");
  }

  @Test
  void aRestartNamesTheOneThatIsUnderWay() {
    admin.disable("mailer").ownedBy("restart by ann").apply();

    assertRefused(
        admin.restart("mailer")::apply, Reason.NOT_POSSIBLE, "restarted already: restart by ann");
  }

  @Test
  void aRestartThatFindsNoNodeNamesTheFailure() {
    broken.addAll(cluster.nodes());

    assertThatThrownBy(admin.restart("ledger")::apply).hasMessageContaining("the disk is full");
  }

  @Test
  void aNodeThatHasLeftChangesNothing() {
    cluster.node("node2").leave();

    assertThatThrownBy(cluster.node("node2").admin().disable("mailer")::apply)
        .hasMessageStartingWith("node2 is not started");
  }

  @Test
  void aBanKeepsAServiceAwayUntilItIsCleared() {
    admin.ban("mailer", "node3").applyAndWait(MINUTE);
    assertThat(cluster.activeOn("mailer")).hasSize(1).doesNotContain("node3");

    admin.clear("mailer", "node3").applyAndWait(MINUTE);
    assertThat(cluster.activeOn("mailer")).containsExactly("node3");
  }

  @Test
  void aServiceStaysDisabledWhileAnybodyWantsThat() {
    admin.as("ann").disable("ledger").because("new schema").applyAndWait(MINUTE);
    assertThat(cluster.activeOn("mailer")).isEmpty();

    assertRefused(
        admin.enable("ledger")::apply, Reason.NOT_POSSIBLE, "requested by ann (new schema)");

    admin.enable("ledger").ownedBy("ann").applyAndWait(MINUTE);
    assertThat(cluster.activeOn("ledger")).hasSize(1);
  }

  @Test
  void aServiceCanBeEnabledWhileNoNodeDeclaresIt() {
    HaNode node = cluster.node("node1");
    node.add(service("export").build());
    cluster.awaitActive("export");
    admin.disable("export").applyAndWait(MINUTE);
    node.remove("export");
    cluster.advance(MINUTE);

    admin.enable("export").applyAndWait(MINUTE);

    assertRefused(admin.enable("export")::apply, Reason.UNKNOWN_NAME, "unknown resource export");
    node.add(service("export").build());
    assertThat(cluster.awaitActive("export")).isEqualTo("node1");
  }

  @Test
  void oneNodeEndsWhatAnotherNodeOfItsApplicationHasAskedFor() {
    cluster.node("node1").admin().disable("mailer").applyAndWait(MINUTE);

    cluster.node("node2").admin().enable("mailer").applyAndWait(MINUTE);

    assertThat(cluster.activeOn("mailer")).containsExactly("node3");
  }

  @Test
  void aChangeWaitsForEveryNumberedInstance() {
    cluster.pause("node3");
    assertThatThrownBy(() -> admin.restart("shard").applyAndWait(Duration.ofSeconds(2)))
        .hasMessageContainingAll("shard is not stopped", "goes on with the restart");
    cluster.resume("node3");

    admin.disable("shard").applyAndWait(MINUTE);
    assertThat(activeShards()).isZero();

    admin.enable("shard").applyAndWait(MINUTE);
    assertThat(activeShards()).isEqualTo(4);

    assertThat(admin.restart("shard").apply().messages()).endsWith("shard was restarted");
  }

  @Test
  void aRestartStopsAndStartsOnce() {
    admin.restart("ledger").apply();

    assertThat(ledgerStarts).hasValue(2);
    assertThat(cluster.activeOn("ledger")).hasSize(1);
  }

  @Test
  void aCleanupForgetsFailures() {
    broken.add("node1");
    admin.restart("ledger").apply();
    assertThat(status().failures()).isNotEmpty();
    broken.clear();

    admin.cleanup("ledger").on("node2").apply();
    assertThat(status().failures()).isNotEmpty();

    assertThat(admin.cleanupAll().apply().messages()).hasSize(3);
    cluster.await(() -> status().failures().isEmpty());
  }

  @Test
  void aCleanupNamesTheNodeThatDoesNotAnswer() {
    cluster.pause("node3");

    assertThatThrownBy(() -> admin.cleanup("ledger").applyAndWait(Duration.ofSeconds(2)))
        .hasMessageContainingAll("node3 did not answer", "withdrawn");
  }

  @Test
  void aStandbyEmptiesANodeAndARebalanceFillsItAgain() {
    admin.standby("node1").applyAndWait(MINUTE);
    assertThat(cluster.activeOn("ledger")).doesNotContain("node1");
    admin.endStandby("node1").applyAndWait(MINUTE);
    assertThat(cluster.activeOn("ledger")).doesNotContain("node1");

    assertThat(admin.rebalance(10).preview()).anyMatch(line -> line.startsWith("move ledger"));
    admin.rebalance(10).apply();

    assertThat(cluster.activeOn("ledger")).containsExactly("node1");
  }

  @Test
  void nothingMovesInAnyKindOfMaintenance() {
    Map<Change, Change> kinds = new LinkedHashMap<>();
    kinds.put(admin.resourceMaintenance("mailer"), admin.endResourceMaintenance("mailer"));
    kinds.put(admin.nodeMaintenance("node3"), admin.endNodeMaintenance("node3"));
    kinds.put(admin.clusterMaintenance(), admin.endClusterMaintenance());

    kinds.forEach((begin, end) -> {
      begin.apply();
      admin.ban("mailer", "node3").apply();
      cluster.advance(Duration.ofSeconds(5));
      assertThat(cluster.activeOn("mailer")).containsExactly("node3");

      end.applyAndWait(MINUTE);
      assertThat(cluster.activeOn("mailer")).hasSize(1).doesNotContain("node3");
      admin.clear("mailer").applyAndWait(MINUTE);
    });
  }

  @Test
  void aTicketStartsAndStopsWhatNeedsIt() {
    admin.grantTicket("main").applyAndWait(MINUTE);
    assertThat(cluster.activeOn("site")).hasSize(1);

    admin.revokeTicket("main").applyAndWait(MINUTE);
    assertThat(cluster.activeOn("site")).isEmpty();

    assertRefused(admin.grantTicket("mian")::apply, Reason.UNKNOWN_NAME, "known tickets: main");
    assertThat(admin.grantTicket("mian").forced().apply().changed()).isTrue();
  }

  @Test
  void aPropertyHoldsUntilItIsUnset() {
    admin.setProperty("stop-all-resources", "true").applyAndWait(MINUTE);
    assertThat(cluster.activeOn("ledger")).isEmpty();

    admin.unsetProperty("stop-all-resources").applyAndWait(MINUTE);
    assertThat(cluster.activeOn("mailer")).hasSize(1);
  }

  @Test
  void badInputIsRefusedInOneSentence() {
    assertRefused(admin.disable("leger")::apply, Reason.UNKNOWN_NAME, "did you mean ledger?");
    assertRefused(admin.standby("node9")::apply, Reason.UNKNOWN_NAME, "known nodes: node1");
    assertRefused(admin.move("shard", "node1")::apply, Reason.NOT_POSSIBLE, "is a clone");
    assertRefused(() -> admin.disable("ledger").because("a\nb"), Reason.INVALID, "one line");
    assertRefused(
        () -> admin.ban("ledger", "node1").lasting(Duration.ZERO),
        Reason.INVALID,
        "longer than zero");
    assertRefused(
        () -> admin.restart("ledger").applyAndWait(Duration.ofDays(1_000_000)),
        Reason.INVALID,
        "timeout");
    assertRefused(() -> admin.setProperty("batch-limit", "many"), Reason.INVALID, "batch-limit");
    assertRefused(() -> admin.as(" "), Reason.INVALID, "author's name must not be empty");
  }

  @Test
  void theTimeoutAlsoLimitsTheWaitForANodeThatDoesNotConfirm() {
    cluster.pause("node3");

    assertThatThrownBy(() -> admin.clusterMaintenance().applyAndWait(Duration.ofSeconds(1)))
        .hasMessageContainingAll("the change is stored", "node3 did not confirm it within 1s");
  }

  @Test
  void aClusterThatNoNodeHasCreatedIsNotChanged() {
    try (TestCluster empty = TestCluster.inMemory(1)) {
      assertThatThrownBy(empty.admin().setProperty("batch-limit", "5")::apply)
          .hasMessageStartingWith("there is no cluster test yet");
    }
  }

  @Test
  void aNodeThatIsCutOffCannotChangeTheCluster() {
    Change disable = cluster.node("node2").admin().disable("mailer");
    cluster.cutOff("node2");
    assertThatThrownBy(disable::apply).hasMessageContaining("cannot be reached within 5");

    cluster.reconnect("node2");
    assertThat(disable.apply().changed()).isTrue();
  }

  @Test
  void aShortBanDoesNotEndALongerOne() {
    admin.as("ann").ban("mailer", "node3").lasting(MINUTE).applyAndWait(MINUTE);
    admin.as("ann").ban("mailer", "node3").apply();

    Change.Outcome second = admin.ban("mailer", "node3").lasting(Duration.ofSeconds(5)).apply();
    cluster.advance(MINUTE.multipliedBy(2));

    assertThat(cluster.activeOn("mailer")).hasSize(1).doesNotContain("node3");
    assertThat(second.changed()).isFalse();
    assertThat(second.messages()).anyMatch(line -> line.contains("earlier ban lasts longer"));
  }

  @Test
  void aShortStickyMoveSaysThatItEndsALongerOne() {
    admin.move("ledger", "node2").sticky().applyAndWait(MINUTE);

    assertThat(admin.move("ledger", "node2").sticky(MINUTE).apply().messages())
        .anyMatch(line -> line.startsWith("this ends the earlier move"));
  }

  @Test
  void aWaitEndsWithItsRequest() {
    Duration second = Duration.ofSeconds(1);
    cluster.pause("node1");

    assertThatThrownBy(() -> admin.move("ledger", "node2").sticky(second).applyAndWait(MINUTE))
        .hasMessageStartingWith("the move of ledger has expired");
  }
}
