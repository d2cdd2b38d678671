package io.pacekeeper.core.controller.engine;

import static io.pacekeeper.core.controller.engine.Deployments.release;
import static io.pacekeeper.core.controller.engine.Deployments.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.cib.DeclaredProperties;
import io.pacekeeper.core.controller.engine.Deployments.Release;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.LeaseDocument;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** No other kind starts beside a clone that {@code no-quorum-policy} has left on a cut-off node. */
class SparedClonesTest {
  private static final Release CLONE = release(service("job", it -> it.cloned(clone -> {})));
  private static final Release SINGLE = new Release("shop", 2, service("job"));

  private final Deployments shop = new Deployments();
  private TinyCluster.Node cutOff;

  @BeforeEach
  void cutOffANode() {
    shop.start(CLONE, "n1", "n2");
    policy("freeze");
    cutOff = shop.cluster.node("n2");
    cutOff.disconnect();
    cutOff.expireSession();
    shop.pass(20);
    assertThat(cutOff.active).containsKey("job");
  }

  private void policy(String policy) {
    shop.configure(config -> DeclaredProperties.set(config, "no-quorum-policy", policy));
  }

  private void assertThatTheSingleServiceWaits() {
    shop.roll(SINGLE, "n1");
    shop.pass(60);
    assertThat(shop.cluster.node("n1").active).isEmpty();
    assertThat(shop.status().warnings()).anyMatch(it -> it.contains("pk fence confirm n2"));
  }

  @Test
  void aSingleServiceWaitsForASparedCloneAfterThePolicyWasChanged() {
    policy("stop");

    assertThatTheSingleServiceWaits();
  }

  @Test
  void aSingleServiceWaitsForASparedCloneAfterANewNameHasJoined() {
    shop.start(CLONE, "n3");
    shop.pass(60);
    assertThat(shop.status().warnings()).anyMatch(it -> it.contains("pk fence confirm n2"));

    assertThatTheSingleServiceWaits();
  }

  @Test
  void aSingleServiceWaitsUntilTheLostJvmIsConfirmedDeadAlthoughOthersHaveTakenItsName() {
    String lost = shop.cluster.lease("n2").incarnation();
    shop.start(CLONE, "n2");
    shop.roll(CLONE, "n2");

    assertThatTheSingleServiceWaits();

    confirm(lost, FencingDocument.Means.HAND);
    assertThat(shop.cluster.node("n1").active).containsKey("job");
  }

  @Test
  void aSingleServiceWaitsForTheLostJvmAfterADeviceHasFencedTheNextOneWithItsName() {
    shop.start(CLONE, "n2");
    LeaseDocument lease = shop.cluster.lease("n2");
    shop.crash("n2");
    shop.cluster.write(DocumentKey.lease("n2"), lease.dead(LeaseDocument.Host.OFF));
    confirm(lease.incarnation(), FencingDocument.Means.DEVICE);

    assertThatTheSingleServiceWaits();
  }

  private void confirm(String incarnation, FencingDocument.Means means) {
    shop.cluster.write(
        DocumentKey.fencing("n2"),
        FencingDocument.EMPTY.with(
            new FencingDocument.Confirmation(
                incarnation, means, "root", shop.cluster.now().wall())));
    shop.pass(2);
  }

  @Test
  void aJvmThatJoinsAgainLeavesNoDoubt() {
    cutOff.beginSession();
    shop.pass(5);

    shop.roll(SINGLE, "n1");

    assertThat(shop.cluster.node("n1").active).containsKey("job");
    assertThat(cutOff.active).isEmpty();
  }

  @Test
  void aNodeSparesNothingByAPolicyThatItCouldNotReport() {
    policy("stop");
    shop.start(CLONE, "n3");
    TinyCluster.Node node = shop.cluster.node("n3");
    node.fate =
        write -> {
          node.disconnect();
          return Fate.LOST;
        };

    policy("freeze");
    shop.pass(20);

    assertThat(node.active).isEmpty();
  }
}
