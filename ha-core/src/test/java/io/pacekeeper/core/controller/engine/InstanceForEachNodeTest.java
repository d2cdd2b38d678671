package io.pacekeeper.core.controller.engine;

import static io.pacekeeper.core.controller.engine.Deployments.release;
import static io.pacekeeper.core.controller.engine.Deployments.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.controller.engine.Deployments.Release;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A numbered clone without a max has a number for each node. Forgetting takes none away. */
class InstanceForEachNodeTest {
  private static final Release SHARDS =
      release(service("shard", it -> it.cloned(c -> c.globallyUnique(true).nodeMax(3))));

  private final Deployments shop = new Deployments();

  @BeforeEach
  void start() {
    shop.start(SHARDS, "n1", "n2", "n3");
    shop.pass(70);
  }

  @Test
  void aNodeThatHasLeftKeepsItsNumberUntilItIsDeleted() {
    shop.leave("n3");
    shop.pass(35);
    assertThat(shop.active()).containsExactly("shard:0", "shard:1", "shard:2");
    assertThat(shop.status().warnings())
        .containsExactly(
            "n3 is down, and still counts for the numbered instances of shard, which has no max:"
                + " start it, or run pk cluster node delete n3 to drop the highest number");

    shop.delete("n3");
    assertThat(shop.active()).containsExactly("shard:0", "shard:1");
    assertThat(shop.status().problems()).isEmpty();
  }

  @Test
  void soDoesANodeOfAnotherApplication() {
    shop.start(new Release("ops", 1), "ops1");
    shop.leave("ops1");
    shop.pass(35);

    assertThat(shop.active()).hasSize(4);
  }

  @Test
  void aRolloutWithNewNamesEndsWithTheSameNumbers() {
    shop.leave("n1");
    shop.pass(40);
    shop.start(SHARDS, "new1");
    for (int i : List.of(2, 3)) {
      shop.start(SHARDS, "new" + i);
      shop.leave("n" + i);
    }
    shop.pass(2);

    assertThat(shop.known()).containsExactly("new1", "new2", "new3");
    assertThat(shop.active()).containsExactly("shard:0", "shard:1", "shard:2");
  }

  @Test
  void theNodeIsForgottenOnceAnAdministratorHasSetAMax() {
    shop.leave("n3");
    shop.pass(35);

    shop.configure(
        it ->
            it.withOverrides(
                new TreeMap<>(Map.of("shard", new TreeMap<>(Map.of("clone-max", "3"))))));
    shop.pass(2);

    assertThat(shop.known()).containsExactly("n1", "n2");
    assertThat(shop.active()).hasSize(3);
  }
}
