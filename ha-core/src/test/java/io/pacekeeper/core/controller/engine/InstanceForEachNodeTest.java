package io.pacekeeper.core.controller.engine;

import static io.pacekeeper.core.controller.engine.Deployments.release;
import static io.pacekeeper.core.controller.engine.Deployments.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Operation;
import io.pacekeeper.core.cib.GroupSettings;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.engine.Deployments.Release;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A numbered clone without a max has a number for each node. Forgetting takes none away. */
@Tag("slow")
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
                + " start it or, if it is gone for good, run pk cluster node delete n3 to drop the highest number");

    shop.delete("n3");
    assertThat(shop.active()).containsExactly("shard:0", "shard:1");
    assertThat(shop.status().problems()).isEmpty();
  }

  @Test
  void aNodeOfAnotherApplicationKeepsItsNumberAfterItHasLeft() {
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

    shop.configure(it ->
        it.withOverrides(new TreeMap<>(Map.of("shard", new TreeMap<>(Map.of("clone-max", "3"))))));
    shop.pass(2);

    assertThat(shop.known()).containsExactly("n1", "n2");
    assertThat(shop.active()).hasSize(3);
  }

  @Test
  void nothingIsPromotedUntilADroppedNumberIsDemoted() {
    Deployments bank = new Deployments();
    Release db = release(service("db", it -> it.promotable(c -> c.globallyUnique(true))));
    bank.start(db, "n1");
    bank.start(db, "n2");
    TinyCluster.Node n1 = bank.cluster.node("n1");
    TinyCluster.Node n2 = bank.cluster.node("n2");
    n2.tell(new Input.PromotionScoreSet("db:1", n2.active.get("db:1"), 100));
    bank.pass(2);
    n1.holdsOperations = true;
    n2.holdsOperations = true;

    bank.configure(
        it -> GroupSettings.of(it).withOverrides(List.of("db"), Map.of("clone-max", "1")));
    bank.pass(2);
    assertThat(n2.held)
        .extracting(Effect.RunOperation::operation)
        .containsExactly(Operation.DEMOTE);
    assertThat(n1.held).isEmpty();

    n2.holdsOperations = false;
    n2.finish(n2.held.remove(0));
    bank.pass(2);
    assertThat(n1.held)
        .extracting(Effect.RunOperation::operation)
        .containsExactly(Operation.PROMOTE);
  }
}
