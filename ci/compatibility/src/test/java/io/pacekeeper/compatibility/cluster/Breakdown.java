package io.pacekeeper.compatibility.cluster;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.FencingTarget;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/**
 * The recorded application whose node2 halts: its engine fails there, and so does the engine's
 * stop. The fencing device of node2 is unreliable, and too slow for a reboot. The application also
 * has an index that never starts, and a primary that raises its score when it is promoted.
 */
final class Breakdown {
  private static final Duration OFTEN = Duration.ofSeconds(1);
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private Breakdown() {}

  static ZooKeeperNode.Builder node(String servers, String name) {
    boolean works = name.equals("node1");
    return Shop.plainNode(servers, Shop.CHROOT, name)
        .resource(
            Resource.whileOpen("engine", activation -> new Engine(works), Engine::works)
                .monitor(OFTEN, PATIENCE)
                .prefers("node2", 1000)
                .build())
        .resource(
            Resource.whileOpen(
                    "index",
                    activation -> {
                      throw new IOException("the index is damaged");
                    })
                .build())
        .resource(Resource.of("store", Store::new).promotable(clone -> clone.max(2)).build())
        .fencingDevice(
            FencingDeviceDefinition.builder("cloud").hosts("node2").timeout(PATIENCE).build(),
            new Cloud());
  }

  private record Engine(boolean works) implements AutoCloseable {
    @Override
    public void close() throws IOException {
      if (!works) {
        throw new IOException("the engine has met a bad record");
      }
    }
  }

  private static final class Store implements ResourceAgent {
    @Override
    public void start(Activation activation) {
      activation.promotionScore(5);
    }

    @Override
    public void promote(Activation activation) {
      activation.promotionScore(100);
    }

    @Override
    public void demote() {
      // It follows again.
    }

    @Override
    public void stop() {
      // There is nothing to close.
    }
  }

  private static final class Cloud implements FencingDevice {
    @Override
    public FencingResult reboot(FencingTarget target) throws InterruptedException {
      Thread.sleep(Office.TIMEOUT.toMillis());
      return FencingResult.succeeded();
    }

    @Override
    public FencingResult off(FencingTarget target) {
      return FencingResult.succeeded();
    }

    @Override
    public FencingResult on(FencingTarget target) {
      return FencingResult.succeeded();
    }

    @Override
    public boolean splitsSlowReboot() {
      return true;
    }

    @Override
    public Optional<String> whyUnreliable() {
      return Optional.of("it does not wait until the power is off");
    }
  }
}
