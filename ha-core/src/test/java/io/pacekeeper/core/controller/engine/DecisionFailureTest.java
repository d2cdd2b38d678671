package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.api.Explanation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.engine.TinyCluster.Node;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.LeaseDocument.State;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.scheduler.Scheduler;
import io.pacekeeper.core.status.ClusterView;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A DC that cannot decide: neither it nor the next one ends, and what runs keeps running. */
class DecisionFailureTest {
  private final TinyCluster cluster = new TinyCluster();
  private final ResourceDefinition a = ResourceDefinition.ofDefaults("a");

  /** The DC is n1, and the resource runs on n2. */
  @BeforeEach
  void threeNodes() {
    standby("n1", true);
    cluster.join("n1", a);
    pass(100);
    cluster.join("n2", a);
    pass(3000);
    cluster.join("n3", a);
    pass(1000);
    assertThat(cluster.term().node()).isEqualTo("n1");
    assertThat(cluster.home("a").name).isEqualTo("n2");
  }

  private void pass(long millis) {
    cluster.pass(Duration.ofMillis(millis));
  }

  private void standby(String node, boolean standby) {
    cluster.write(
        DocumentKey.node(node), new NodeDocument(standby, false, ImmutableSortedMap.of(), null));
  }

  private void breakDeciding(Throwable problem) {
    cluster.scheduler =
        (cib, now) -> {
          if (problem instanceof Error error) {
            throw error;
          }
          throw (RuntimeException) problem;
        };
  }

  private @Nullable String notice(String node) {
    return cluster.read(DocumentKey.member(node), MemberDocument.class).notice();
  }

  private static List<String> refusals(Node node) {
    return node.events.stream()
        .filter(ClusterEvent.Warned.class::isInstance)
        .map(ClusterEvent::describe)
        .filter(text -> text.contains("cannot decide"))
        .toList();
  }

  @Test
  void theDcStaysAndLeavesEverythingAsItIs() {
    breakDeciding(new StackOverflowError());
    standby("n2", true);
    pass(60_000);

    assertThat(cluster.nodes.values()).noneMatch(node -> node.dead);
    assertThat(cluster.term().node()).isEqualTo("n1");
    assertThat(cluster.lease("n1").state()).isEqualTo(State.HELD);
    assertThat(cluster.home("a").name).isEqualTo("n2");
  }

  @Test
  void itSaysSoOnceAndInTheStatusUntilItCanDecideAgain() {
    Node dc = cluster.node("n1");
    breakDeciding(new IllegalStateException("poison"));
    standby("n2", true);
    pass(1000);
    breakDeciding(new IllegalStateException("another poison"));
    standby("n3", true);
    pass(60_000);

    assertThat(refusals(dc))
        .singleElement()
        .asString()
        .contains("java.lang.IllegalStateException: poison in", "left as it is");
    assertThat(notice("n1")).contains("cannot decide");
    ClusterStatus status = ClusterView.of(cluster.store.values(), cluster.now().wall()).status();
    assertThat(status.health()).isEqualTo(Health.DEGRADED);
    assertThat(status.warnings())
        .singleElement()
        .asString()
        .startsWith("n1: this node is the DC and cannot decide");
    assertThat(cluster.read(DocumentKey.HISTORY, HistoryDocument.class).entries())
        .filteredOn(entry -> entry.text().contains("cannot decide"))
        .hasSize(1);

    cluster.scheduler = Scheduler::schedule;
    standby("n3", false);
    pass(2000);
    assertThat(notice("n1")).isNull();
    assertThat(cluster.home("a").name).isEqualTo("n3");
  }

  @Test
  void anExplanationSaysThatNothingMoves() {
    breakDeciding(new IllegalStateException("poison"));
    standby("n2", true);
    pass(1000);

    Explanation why = ClusterView.of(cluster.store.values(), cluster.now().wall()).explain("a");
    assertThat(why.toText())
        .isEqualTo(
            """
            a is left on n2, because the DC cannot decide.
              n2              0  left alone here
              n1, n3          0  not considered
            To change that: see the warnings of pk status.
            """);
  }

  @Test
  void aWriteWithoutADecisionDoesNotEndTheProblem() {
    breakDeciding(new IllegalStateException("poison"));
    standby("n2", true);
    pass(1000);

    cluster.delete(DocumentKey.CONFIG);
    pass(5000);

    assertThat(cluster.store.get(DocumentKey.CONFIG)).isNotNull();
    assertThat(refusals(cluster.node("n1"))).hasSize(1);
  }

  @Test
  void aClusterThatCannotDecideIsAtRest() {
    breakDeciding(new IllegalStateException("poison"));
    standby("n2", true);
    pass(5000);
    int before = cluster.writesBesidesRenewals().size();
    pass(30_000);
    assertThat(cluster.writesBesidesRenewals()).hasSize(before);
  }

  @Test
  void theNextDcDoesNotEndEitherAndStillConfirmsTheDead() {
    breakDeciding(new StackOverflowError());
    cluster.node("n1").kill();
    cluster.node("n1").expireSession();
    pass(20_000);
    String next = cluster.term().node();
    assertThat(next).isNotEqualTo("n1");
    assertThat(cluster.node(next).dead).isFalse();
    assertThat(cluster.lease("n1").state()).isEqualTo(State.REVOKED);
    assertThat(notice(next)).contains("cannot decide");

    cluster.node("n2").kill();
    cluster.node("n2").expireSession();
    pass(20_000);
    assertThat(cluster.activeTimes()).isEmpty();
    cluster.scheduler = Scheduler::schedule;
    standby("n1", false);
    pass(1000);
    assertThat(cluster.home("a").name).isEqualTo("n3");
  }
}
