package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.engine.TinyCluster.Node;
import io.pacekeeper.core.document.DocumentKey;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The DC may revoke a lease of 8 s when 8.8 s have passed since the last renewal. */
class SlowReadTest {
  private final TinyCluster cluster = new TinyCluster();

  @Test
  void aRenewalThatOnlyASlowReadShowsCountsFromTheAnswer() {
    Node dc = cluster.join("n1");
    Node lost = cluster.join("n2");
    cluster.join("n3");
    pass(5_000);
    assertThat(cluster.term().node()).isEqualTo(dc.name);

    dc.holdsReads = true;
    dc.disconnect();
    dc.connect();
    cluster.settle();
    assertThat(dc.heldReads).isNotEmpty();
    Effect.Interest watched = dc.interest;
    dc.interest = null; // A watch would show the renewal before the read does.
    pass(2_000);
    killAfterItsNextRenewal(lost);
    dc.interest = watched;
    dc.answerReads();

    pass(8_750);
    assertThat(cluster.lease(lost.name).state().isOver()).as("revoked early").isFalse();
    pass(100);
    assertThat(cluster.lease(lost.name).state().isOver()).isTrue();
  }

  private void killAfterItsNextRenewal(Node node) {
    DocumentKey lease = DocumentKey.lease(node.name);
    int version = cluster.store.get(lease).version();
    for (int step = 0; step < 40 && cluster.store.get(lease).version() == version; step++) {
      pass(50);
    }
    assertThat(cluster.store.get(lease).version()).isGreaterThan(version);
    node.kill();
  }

  private void pass(long millis) {
    cluster.pass(Duration.ofMillis(millis));
  }
}
