package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.engine.TinyCluster.Node;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.LeaseDocument.State;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.Stored;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cluster goes on while the scheduler is at work. The DC is n1, and a runs on n2. */
@Tag("slow")
class SlowDecisionTest {
  private final TinyCluster cluster = new TinyCluster();
  private Node dc;
  private int changes;

  @BeforeEach
  void threeNodes() {
    ResourceDefinition a = ResourceDefinition.ofDefaults("a");
    standby("n1", true);
    dc = cluster.join("n1", a);
    pass(100);
    cluster.join("n2", a);
    pass(3000);
    cluster.join("n3", a);
    pass(3000);
    assertThat(cluster.home("a").name).isEqualTo("n2");
    dc.holdsDecisions = request -> !request.forPlan();
    cluster.writes.clear();
  }

  private void pass(long millis) {
    cluster.pass(Duration.ofMillis(millis));
  }

  private void standby(String node, boolean standby) {
    cluster.write(
        DocumentKey.node(node), new NodeDocument(standby, false, ImmutableSortedMap.of(), null));
    cluster.settle();
  }

  /** Changes what the scheduler is told, but not what it decides. */
  private void changeSomething() {
    ImmutableSortedMap<String, String> attributes = ImmutableSortedMap.of("rack", "" + ++changes);
    cluster.write(DocumentKey.node("n1"), new NodeDocument(true, false, attributes, null));
    cluster.settle();
  }

  private void answer() {
    assertThat(dc.undecided).hasSize(1);
    dc.decide();
    cluster.settle();
  }

  private void answerEverything() {
    dc.holdsDecisions = request -> false;
    answer();
  }

  private @Nullable String notice() {
    return cluster.read(DocumentKey.member("n1"), MemberDocument.class).notice();
  }

  @Test
  void aDecisionThatNeverEndsIsReportedAndStopsNeitherRenewalsNorRevocations() {
    cluster.node("n3").kill();
    cluster.node("n3").expireSession();
    pass(3000);
    assertThat(notice()).isNull();

    pass(30_000);

    assertThat(notice()).contains("cannot decide", "takes longer than 3150ms");
    assertThat(dc.undecided).hasSize(1);
    assertThat(cluster.term().node()).isEqualTo("n1");
    assertThat(cluster.lease("n1").state()).isEqualTo(State.HELD);
    assertThat(cluster.lease("n3").state()).isEqualTo(State.REVOKED);
  }

  @Test
  void aLateDecisionIsCarriedOutAsSoonAsItIsReady() {
    standby("n2", true);
    pass(8000);

    answer();

    assertThat(cluster.activeTimes()).isEmpty();
    answerEverything();
    assertThat(cluster.home("a").name).isEqualTo("n3");
    assertThat(notice()).isNull();
  }

  @Test
  void aLateDecisionIsDroppedIfTheClusterHasChanged() {
    standby("n2", true);
    pass(8000);
    standby("n2", false);

    answerEverything();

    assertThat(cluster.orders()).isEmpty();
  }

  @Test
  void resourcesMoveThoughDocumentsChangeDuringEveryDecision() {
    standby("n2", true);

    for (int round = 0; round < 3; round++) {
      changeSomething();
      answer();
    }

    assertThat(cluster.home("a").name).isEqualTo("n3");
  }

  @Test
  void theDcTidiesUpThoughDocumentsChangeDuringEveryDecision() {
    changeSomething();
    storeAnEndedClaim();
    for (int round = 0; round < 3; round++) {
      changeSomething();
      answer();
    }

    assertThat(hasClaims()).isFalse();
  }

  private void storeAnEndedClaim() {
    Claim ended = new Claim("ops", "a test", cluster.start, cluster.start.plusSeconds(1));
    ChangeNote note = new ChangeNote("ops", "a test", cluster.start);
    cluster.write(
        DocumentKey.DIRECTIVES, DirectivesDocument.EMPTY.withStopped("a", List.of(ended), note));
    cluster.settle();
  }

  private boolean hasClaims() {
    return !cluster.read(DocumentKey.DIRECTIVES, DirectivesDocument.class).stopped().isEmpty();
  }

  @Test
  void tidyingUpDoesNotDelayAFailover() {
    changeSomething();
    storeAnEndedClaim();
    cluster.node("n2").kill();
    cluster.write(DocumentKey.lease("n2"), cluster.lease("n2").with(State.DEAD));
    cluster.settle();

    answer();
    answer();

    assertThat(cluster.home("a").name).isEqualTo("n3");
    assertThat(hasClaims()).as("the claim waits for the failover").isTrue();
  }

  @Test
  void tidyingUpDoesNotSayThatTheDcCanDecideAgain() {
    changeSomething();
    pass(8000);
    assertThat(notice()).contains("cannot decide");
    changeSomething();
    answer(); // Too late and outdated, so the DC asks again.
    storeAnEndedClaim();

    pass(70_000);

    assertThat(hasClaims()).isFalse();
    assertThat(notice()).contains("cannot decide");
    assertThat(cluster.read(DocumentKey.HISTORY, HistoryDocument.class).entries())
        .noneMatch(entry -> entry.text().contains("can decide again"));
  }

  @Test
  void aDcThatLeavesWritesTheDecisionThatItWaitsFor() {
    standby("n2", true);
    dc.tell(new Input.LeaveRequested("a test"));
    pass(100);
    assertThat(cluster.lease("n1").state()).isEqualTo(State.HELD);

    answerEverything();

    assertThat(cluster.lease("n1").state()).isEqualTo(State.RELEASED);
  }

  @Test
  void noPlanIsMadeFromAClusterThatChangedDuringTheDecision() {
    changeSomething();
    standby("n3", true);

    answer();
    answerEverything();
    pass(5000);

    assertThat(cluster.store).doesNotContainKey(DocumentKey.plan("n2"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"orders/n2", "dc/term"})
  void aDecisionFailsIfADocumentThatItComparesWasWrittenMeanwhile(String path) {
    Stored before =
        cluster.store.values().stream()
            .filter(stored -> stored.key().path().equals(path))
            .findFirst()
            .orElseThrow();
    standby("n2", true);
    standby("n2", false);
    cluster.write(before.key(), before.document());
    cluster.settle();
    cluster.writes.clear();

    answerEverything();

    assertThat(cluster.orders()).isEmpty();
  }

  @Test
  void aDecisionIsDroppedIfTheDcWasDisconnectedMeanwhile() {
    standby("n2", true);
    dc.disconnect();
    standby("n2", false);
    dc.connect();
    pass(100);

    answerEverything();

    assertThat(cluster.orders()).isEmpty();
  }

  @Test
  void aNodeThatRenewsItsLeaseDuringTheDecisionIsNotRevoked() {
    Node silent = cluster.node("n3");
    silent.paused = true;
    while (dc.undecided.isEmpty()) {
      pass(50);
    }
    cluster.write(DocumentKey.lease("n3"), cluster.lease("n3"));
    cluster.settle();

    answerEverything();

    assertThat(cluster.lease("n3").state()).isEqualTo(State.HELD);
  }

  @Test
  void aPlanThatNeverEndsDelaysNoDecision() {
    dc.holdsDecisions = Effect.Decide::forPlan;
    changeSomething();
    pass(20_000);
    assertThat(dc.undecided).hasSize(1);

    standby("n2", true);

    assertThat(cluster.home("a").name).isEqualTo("n3");
    assertThat(notice()).isNull();
  }
}
