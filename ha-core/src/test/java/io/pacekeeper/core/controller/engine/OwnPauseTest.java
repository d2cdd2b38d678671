package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.controller.engine.TinyCluster.Node;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.LeaseDocument;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the DC says after a pause of its JVM. A lease of 20 s is renewed every 2.5 s. */
class OwnPauseTest {
  private static final String ADVICE =
      ": look for a long garbage collection, a heap dump, swapping or a lack of CPU";

  private final TinyCluster cluster = new TinyCluster();
  private Node dc;
  private Node peer;

  private void twoNodes(Duration lease) {
    ResourceDefinition ledger = ResourceDefinition.ofDefaults("ledger");
    dc = cluster.add("n1", LeaseOptions.ofLength(lease), ledger);
    dc.connect();
    pass(30_000);
    peer = cluster.add("n2", LeaseOptions.ofLength(lease), ledger);
    peer.connect();
    pass(5_000);
    assertThat(dc.active).containsKey("ledger");
    dc.events.clear();
  }

  private void twoNodes() {
    twoNodes(Duration.ofSeconds(20));
  }

  private void pass(long millis) {
    cluster.pass(Duration.ofMillis(millis));
  }

  /** The loop hears of the pause before it hears what has happened meanwhile. */
  private void pauseDc(long millis) {
    dc.paused = true;
    pass(millis);
    dc.inbox.addFirst(new Input.Paused(Duration.ofMillis(millis)));
    dc.paused = false;
    cluster.settle();
  }

  private List<String> said(Class<? extends ClusterEvent> type) {
    return dc.events.stream().filter(type::isInstance).map(ClusterEvent::describe).toList();
  }

  private List<String> warnings() {
    return said(ClusterEvent.Warned.class);
  }

  @Test
  void itNamesItsPauseAndDoesNotBlameItsPeer() {
    twoNodes();

    pauseDc(11_000);
    pass(20_000);

    assertThat(warnings())
        .singleElement()
        .asString()
        .endsWith("this JVM did not run for 11.0 s" + ADVICE);
    assertThat(cluster.read(DocumentKey.HISTORY, HistoryDocument.class).entries())
        .noneMatch(entry -> entry.kind() == HistoryDocument.Kind.LEASE);
  }

  @Test
  void itStillWarnsOfAPeerThatIsLostMeanwhileAndReplacesItAsSoon() {
    twoNodes();
    peer.kill();

    pauseDc(5_000);
    pass(17_100);

    assertThat(warnings()).anyMatch(text -> text.contains("n2 has not renewed its lease"));
    assertThat(cluster.lease("n2").state()).isEqualTo(LeaseDocument.State.REVOKED);
  }

  @Test
  void itDoesNotBlameOperationThreadsThatWerePausedWithIt() {
    twoNodes();
    dc.threadsAnswer = false;
    pass(2_500);

    pauseDc(8_000);

    assertThat(warnings()).singleElement().asString().contains("did not run");
    pass(2_600);
    assertThat(warnings()).last().asString().contains("no operation thread has responded");
  }

  @Test
  void aPauseWithinARenewalIntervalIsNotWorthAWarning() {
    twoNodes();

    pauseDc(2_500);
    assertThat(warnings()).isEmpty();
    pauseDc(2_600);
    assertThat(warnings()).hasSize(1);
  }

  @Test
  void aPauseOfOneSecondIsNotWorthAWarningEvenWithAShortLease() {
    twoNodes(Duration.ofSeconds(4));

    pauseDc(1_000);
    assertThat(warnings()).isEmpty();
    pauseDc(1_100);
    assertThat(warnings()).hasSize(1);
  }

  @Test
  void itWarnsAtMostOnceAMinute() {
    twoNodes();

    pauseDc(3_000);
    pass(56_000);
    pauseDc(3_000);
    assertThat(warnings()).hasSize(1);
    pauseDc(3_000);
    assertThat(warnings()).hasSize(2);
  }

  @Test
  void theStopOfItsServicesNamesThePause() {
    twoNodes();

    pauseDc(15_000);

    assertThat(said(ClusterEvent.LeaseEnding.class))
        .singleElement()
        .asString()
        .endsWith(
            "its lease is about to end and was not renewed, because this JVM did not run for 15.0 s");
  }

  @Test
  void aShortPauseIsNotBlamedForAnOutageOfTheStore() {
    twoNodes();
    dc.disconnect();

    pauseDc(3_000);
    pass(12_000);

    assertThat(said(ClusterEvent.LeaseEnding.class))
        .singleElement()
        .asString()
        .endsWith("could not be renewed");
  }

  @Test
  void aPauseBeforeTheLastRenewalIsNotBlamedForAnOutageOfTheStore() {
    twoNodes();
    pauseDc(10_000);
    pass(100);

    dc.disconnect();
    pass(15_000);

    assertThat(said(ClusterEvent.LeaseEnding.class))
        .singleElement()
        .asString()
        .endsWith("could not be renewed");
  }

  @Test
  void aLeaseThatWasRevokedDuringThePauseNamesIt() {
    dc = cluster.join("n1");
    pass(30_000);
    cluster.join("n2");
    pass(5_000);

    pauseDc(30_000);
    pass(1_000);

    assertThat(said(ClusterEvent.LeaseEnding.class))
        .singleElement()
        .asString()
        .endsWith("its lease was taken away after this JVM did not run for 30.0 s");
  }
}
