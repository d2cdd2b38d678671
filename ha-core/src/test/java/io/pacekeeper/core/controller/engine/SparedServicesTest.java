package io.pacekeeper.core.controller.engine;

import static io.pacekeeper.core.controller.engine.Deployments.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Requires;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.DeclaredProperties;
import io.pacekeeper.core.controller.engine.Deployments.Release;
import org.junit.jupiter.api.Test;

/** A release changes whether a service requires fencing, while no-quorum-policy is freeze. */
class SparedServicesTest {
  private static final ResourceDefinition LENIENT =
      service("job", it -> it.requires(Requires.QUORUM));
  private final Deployments shop = new Deployments();

  private TinyCluster.Node cutOff(String name) {
    shop.configure(config -> DeclaredProperties.set(config, "no-quorum-policy", "freeze"));
    TinyCluster.Node node = shop.cluster.node(name);
    assertThat(node.active).containsKey("job");
    node.disconnect();
    node.expireSession();
    return node;
  }

  @Test
  void anotherKindWaitsAlthoughAReleaseBetweenRequiredFencing() {
    shop.start(new Release("shop", 1, LENIENT), "n1");
    // The others cannot tell that it has also crashed.
    cutOff("n1").kill();
    shop.start(new Release("shop", 2, service("job")), "n2");
    shop.pass(60);

    shop.roll(new Release("shop", 3, service("job", it -> it.cloned(clone -> {}))), "n2");
    shop.pass(60);

    assertThat(shop.cluster.node("n2").active).isEmpty();
    assertThat(shop.status().warnings()).anyMatch(it -> it.contains("pk fence confirm n1"));
  }

  @Test
  void codeThatRequiresFencingStopsWhateverIsInForce() {
    shop.start(new Release("shop", 1, service("job")), "n1");
    shop.start(new Release("shop", 2, LENIENT), "n2");
    assertThat(shop.inForce()).containsExactly(LENIENT);

    TinyCluster.Node node = cutOff("n1");
    shop.pass(20);

    assertThat(node.active).isEmpty();
  }
}
