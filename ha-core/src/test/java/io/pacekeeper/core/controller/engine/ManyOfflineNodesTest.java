package io.pacekeeper.core.controller.engine;

import static io.pacekeeper.core.controller.engine.Deployments.release;
import static io.pacekeeper.core.controller.engine.Deployments.service;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ManyOfflineNodesTest {
  @Test
  void theProblemsNameFiveAndCountTheRest() {
    Deployments shop = new Deployments();
    shop.start(release(service("web")), "a", "b", "c", "d", "e", "f", "g", "h");

    List.of("b", "c", "d", "e", "f", "g", "h").forEach(shop::crash);
    shop.pass(20);

    assertThat(shop.status().problems())
        .containsExactly(
            "b is OFFLINE",
            "c is OFFLINE",
            "d is OFFLINE",
            "e is OFFLINE",
            "f is OFFLINE",
            "2 more nodes are OFFLINE");
  }
}
