package io.pacekeeper.core.controller.engine;

import static io.pacekeeper.core.controller.engine.Deployments.release;
import static io.pacekeeper.core.controller.engine.Deployments.service;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.core.controller.engine.Deployments.Release;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import org.junit.jupiter.api.Test;

/**
 * A standby keeps a node listed while it is down. That delays forgetting, and changes no result.
 */
class NodesDownInStandbyTest {
  private static final Release OLD = release(service("ledger"), service("legacy"));
  private static final Release NEW = release(service("ledger"), service("search"));

  private final Deployments shop = new Deployments();

  @Test
  void theLastNodeOfAServiceStaysAlthoughAnEarlierOneIsStillListed() {
    shop.start(OLD, "earlier", "last");
    shop.start(NEW, "web");
    leaveInStandby("earlier");

    shop.leave("last");
    shop.pass(35);

    assertThat(shop.known()).containsExactly("earlier", "last", "web");
    shop.start(OLD, "earlier");
    assertThat(shop.known()).containsExactly("earlier", "web");
  }

  @Test
  void aReplacementStillCountsAfterItWasReplacedItself() {
    shop.start(OLD, "old");
    leaveInStandby("old");
    shop.start(NEW, "first");
    shop.leave("first");
    shop.start(NEW, "second");
    assertThat(shop.known()).containsExactly("old", "second");

    endStandby("old");

    assertThat(shop.known()).containsExactly("second");
  }

  @Test
  void aRolloutCountsTheNodeThatIsStillListed() {
    shop.start(OLD, "earlier", "last");
    leaveInStandby("earlier");
    shop.leave("last");
    shop.start(NEW, "new1");
    assertThat(shop.known()).containsExactly("earlier", "last", "new1");
    shop.start(NEW, "new2");
    assertThat(shop.known()).containsExactly("earlier", "new1", "new2");

    endStandby("earlier");

    assertThat(shop.known()).containsExactly("new1", "new2");
    assertThat(shop.inForce()).containsExactlyInAnyOrderElementsOf(NEW.resources());
  }

  @Test
  void theLastNodeOfAServiceStaysWhileAListedNodeHasItsRelease() {
    shop.start(release(service("ledger")), "web1", "web2");
    shop.start(release(service("ledger"), service("job")), "worker");
    leaveInStandby("web2");
    shop.roll(release(service("ledger", it -> it.stickiness(7))), "web1");

    shop.leave("worker");
    shop.pass(35);

    assertThat(shop.known()).containsExactly("web1", "web2", "worker");
  }

  private void leaveInStandby(String node) {
    shop.cluster.write(
        DocumentKey.node(node), new NodeDocument(true, false, ImmutableSortedMap.of(), null));
    shop.leave(node);
  }

  private void endStandby(String node) {
    shop.cluster.write(DocumentKey.node(node), NodeDocument.EMPTY);
    shop.pass(2);
  }
}
