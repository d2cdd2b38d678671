package io.pacekeeper.compatibility.cluster;

import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.Role;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The recorded application whose node1 falls sick: the checks of its ledger and of its primary fail
 * there. It also has more shelves on a node than an entry of the history names.
 */
final class Sickness {
  private static final Duration OFTEN = Duration.ofSeconds(1);
  private static final Duration PATIENCE = Duration.ofSeconds(5);
  private static final int SHELVES = 18;

  private volatile boolean sick;

  ZooKeeperNode.Builder node(String servers, String name) {
    boolean first = name.equals("node1");
    BooleanSupplier works = () -> !(first && sick);
    ZooKeeperNode.Builder node =
        Shop.plainNode(servers, Shop.CHROOT, name)
            .resource(
                Resource.whileOpen("ledger", activation -> () -> {}, open -> works.getAsBoolean())
                    .monitor(OFTEN, PATIENCE)
                    .prefers("node1", 100)
                    .build())
            .resource(
                Resource.of("store", () -> new Store(first ? 10 : 5, works))
                    .monitor(OFTEN, PATIENCE, OnFail.RESTART, Role.PROMOTED)
                    .promotable(clone -> clone.max(2))
                    .build());
    for (int i = 0; i < SHELVES; i++) {
      node.resource(
          Resource.whileOpen("shelf-" + i, activation -> () -> {}).prefers("node1", 100).build());
    }
    return node;
  }

  /** Lets node1 fall sick, and waits until node2 has the ledger and the primary. */
  void bringAbout(HaNode node1, HaNode node2) {
    await().atMost(Office.TIMEOUT).until(() -> leads(node1) && node2.role("store").isPresent());
    sick = true;
    await().atMost(Office.TIMEOUT).until(() -> leads(node2));
  }

  private static boolean leads(HaNode node) {
    return node.isActive("ledger") && node.role("store").equals(Optional.of(Role.PROMOTED));
  }

  private record Store(int score, BooleanSupplier works) implements ResourceAgent {
    @Override
    public void start(Activation activation) {
      activation.promotionScore(score);
    }

    @Override
    public void promote(Activation activation) {
      activation.requireValid();
    }

    @Override
    public void demote() {
      // It follows again.
    }

    @Override
    public void stop() {
      // There is nothing to close.
    }

    @Override
    public boolean monitor() {
      return works.getAsBoolean();
    }
  }
}
