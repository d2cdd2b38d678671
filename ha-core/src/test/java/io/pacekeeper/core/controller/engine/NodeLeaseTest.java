package io.pacekeeper.core.controller.engine;

import static io.pacekeeper.core.controller.engine.SoloNode.commit;
import static io.pacekeeper.core.controller.engine.SoloNode.only;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.Fixtures;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.LeaseDocument.State;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How a node keeps its lease and guards it, effect by effect. */
class NodeLeaseTest {
  private static final DocumentKey LEASE = DocumentKey.lease("n1");
  private static final long TOKEN = new OrderNumber(7, 1).token();

  private final SoloNode node = new SoloNode(ResourceDefinition.ofDefaults("a"));
  private final LeaseDocument held = held("life1");
  private long joinedNanos;

  /** It joins by a write that takes 300 ms, a cluster whose DC is another node. */
  @BeforeEach
  void itHasJoined() {
    node.put(DocumentKey.TERM, 6, new TermDocument(7, "n9", "other"));
    node.put(DocumentKey.lease("n9"), 6, held("other"));
    Application shop =
        new Application(1, ImmutableSortedMap.of("a", ResourceDefinition.ofDefaults("a")));
    node.put(
        DocumentKey.CONFIG,
        0,
        new ConfigDocument(
            ClusterOptions.DEFAULTS,
            ImmutableSortedMap.of("shop", shop),
            ImmutableSortedMap.of(),
            null));
    joinedNanos = node.nanos;
    Effect.Commit join = commit(node.connect());
    node.pass(300);
    assertThat(only(Effect.Commit.class, node.committed(join))).isEmpty();
  }

  private static LeaseDocument held(String incarnation) {
    return new LeaseDocument(
        State.HELD, incarnation, SoloNode.LEASE.length(), SoloNode.LEASE.margin());
  }

  private Effect.WatchdogDeadlines watchdog(long untilNanos, boolean armed) {
    return new Effect.WatchdogDeadlines(
        untilNanos - SoloNode.LEASE.stopBudget().toNanos() - SoloNode.LEASE.killBudget().toNanos(),
        untilNanos - SoloNode.LEASE.killBudget().toNanos(),
        armed,
        "life1");
  }

  private long until(long sentNanos) {
    return sentNanos + SoloNode.LEASE.length().toNanos();
  }

  private List<Effect> start() {
    OrdersDocument orders =
        new OrdersDocument(
            "life1",
            new OrderNumber(7, 1),
            List.of(Fixtures.orderedAction(TOKEN, Operation.START, "a", List.of(), "go")),
            ImmutableSortedSet.of(),
            false);
    return node.tell(new Input.Changed(node.put(DocumentKey.orders("n1"), 0, orders)));
  }

  @Test
  void itRenewsByComparingAndCountsFromTheSending() {
    node.pass(700);
    Effect.Commit renewal = commit(node.tick());
    assertThat(renewal.transaction().steps()).containsExactly(new Transaction.Set(LEASE, 0, held));
    long sent = node.nanos;
    node.pass(400);
    assertThat(only(Effect.WatchdogDeadlines.class, node.committed(renewal)))
        .containsExactly(watchdog(until(sent), false));
    node.pass(600);
    assertThat(commit(node.tick()).transaction().steps())
        .containsExactly(new Transaction.Set(LEASE, 1, held));
  }

  @Test
  void oneRenewalIsUnderWayAtATime() {
    node.pass(700);
    commit(node.tick());
    node.pass(5000);
    assertThat(only(Effect.Commit.class, node.tick())).isEmpty();
  }

  @Test
  void aRenewalThatConflictsExtendsNothingAndTheLeaseIsRead() {
    node.pass(700);
    Effect.Commit renewal = commit(node.tick());
    List<Effect> effects = node.tell(new Input.Conflicted(renewal.request(), LEASE));
    assertThat(only(Effect.WatchdogDeadlines.class, effects)).isEmpty();
    assertThat(effects).contains(new Effect.Refresh(Set.of(LEASE)));
    node.pass(1000);
    assertThat(only(Effect.Commit.class, node.tick())).isEmpty();
    assertThat(commit(node.tell(new Input.Changed(node.put(LEASE, 4, held)))).transaction().steps())
        .containsExactly(new Transaction.Set(LEASE, 4, held));
  }

  @Test
  void readingTheLeaseExtendsNothing() {
    node.pass(100);
    assertThat(
            only(
                Effect.WatchdogDeadlines.class,
                node.tell(new Input.Changed(node.put(LEASE, 1, held)))))
        .isEmpty();
  }

  @Test
  void theWatchdogIsArmedWhileSomethingMayBeActiveAndNotLonger() {
    List<Effect> effects = start();
    assertThat(effects)
        .contains(
            watchdog(until(joinedNanos), true),
            Fixtures.runOperation(1, Operation.START, "a", TOKEN, "go"));
    node.tell(new Input.OperationReturned(1, null));
    assertThat(only(Effect.WatchdogDeadlines.class, node.pass(4850).tick())).isEmpty();
    List<Effect> stopping = node.pass(50).tick();
    assertThat(stopping)
        .contains(
            new Effect.Publish(
                new ClusterEvent.LeaseEnding(
                    "n1", "its lease is about to end and could not be renewed")),
            new Effect.RevokeActivation("a", TOKEN),
            Fixtures.runOperation(
                2,
                Operation.STOP,
                "a",
                TOKEN,
                "its lease is about to end and could not be renewed"));
    assertThat(only(Effect.WatchdogDeadlines.class, stopping)).isEmpty();
    assertThat(node.tell(new Input.OperationReturned(2, null)))
        .contains(watchdog(until(joinedNanos), false));
  }

  @Test
  void nothingBeginsWithoutAConnectionOrBeforeEverythingIsReadAgain() {
    node.tell(new Input.Disconnected());
    assertThat(only(Effect.RunOperation.class, start())).isEmpty();
    List<Effect> connected = node.tell(new Input.Connected(5));
    assertThat(only(Effect.RunOperation.class, connected)).isEmpty();
    assertThat(only(Effect.RunOperation.class, node.answer(connected))).hasSize(1);
  }

  @Test
  void nothingBeginsNearTheEndOfTheLease() {
    node.pass(4900).tick();
    assertThat(only(Effect.RunOperation.class, start())).isEmpty();
  }

  @Test
  void aLeaseThatWasRevokedStopsEverythingAndAnotherLifeBegins() {
    start();
    node.tell(new Input.OperationReturned(1, null));
    List<Effect> lost =
        node.answer(node.tell(new Input.Changed(node.put(LEASE, 1, held.with(State.REVOKED)))));
    assertThat(lost)
        .contains(
            new Effect.Publish(new ClusterEvent.LeaseEnding("n1", "its lease was taken away")),
            Fixtures.runOperation(2, Operation.STOP, "a", TOKEN, "its lease was taken away"));
    Effect.WatchdogDeadlines watchdog = only(Effect.WatchdogDeadlines.class, lost).get(0);
    assertThat(watchdog.armed()).isTrue();
    assertThat(watchdog.beginUntilNanos()).isLessThan(node.nanos);
    assertThat(watchdog.killAtNanos()).isEqualTo(watchdog(until(joinedNanos), true).killAtNanos());
    List<Effect> stopped = node.tell(new Input.OperationReturned(2, null));
    assertThat(only(Effect.WatchdogDeadlines.class, stopped))
        .extracting(Effect.WatchdogDeadlines::armed)
        .containsExactly(false);
    Effect.Commit join = commit(node.answer(stopped));
    Transaction.Set taking = (Transaction.Set) join.transaction().steps().get(0);
    assertThat(taking.version()).isEqualTo(1);
    assertThat(((LeaseDocument) taking.document()).incarnation()).isEqualTo("life2");
  }

  @Test
  void aRenewalOfADocumentThatWasMadeAnewExtendsNothing() {
    node.pass(700);
    Effect.Commit renewal = commit(node.tick());
    // The test answers in place of the store, which would refuse the renewal.
    node.store.remove(LEASE);
    Input answer = new Input.Committed(renewal.request(), List.of(node.put(LEASE, 1, held)));
    List<Effect> effects = node.answer(node.tell(answer));
    assertThat(effects)
        .contains(
            new Effect.Publish(new ClusterEvent.LeaseEnding("n1", "its lease was taken away")));
    assertThat(only(Effect.WatchdogDeadlines.class, effects))
        .allMatch(watchdog -> watchdog.beginUntilNanos() - node.nanos < 0 && !watchdog.armed());
  }

  /** The DC's lease does not move; this node is the first candidate. */
  @Test
  void anotherNodesLeaseIsObservedFromTheReplyOn() {
    node.tell(new Input.Disconnected());
    node.pass(500);
    node.put(DocumentKey.lease("n9"), 7, held("other"));
    List<Effect> asked = node.tell(new Input.Connected(5));
    node.pass(3000);
    List<Effect.Commit> renewals = only(Effect.Commit.class, node.answer(asked));
    long lapses = node.inMillis(8800);
    while (node.nanos < lapses) {
      assertThat(renewals).allSatisfy(commit -> assertThat(isRenewal(commit)).isTrue());
      List<Effect.Commit> next = new ArrayList<>();
      for (Effect.Commit renewal : renewals) {
        next.addAll(only(Effect.Commit.class, node.committed(renewal)));
      }
      next.addAll(only(Effect.Commit.class, node.pass(100).tick()));
      renewals = next;
    }
    assertThat(renewals).anySatisfy(commit -> assertThat(isRenewal(commit)).isFalse());
  }

  private static boolean isRenewal(Effect.Commit commit) {
    return commit.transaction().steps().stream().allMatch(step -> step.key().equals(LEASE));
  }
}
