package io.pacekeeper.testkit.junit;

import io.pacekeeper.cli.MemoryProvider;
import io.pacekeeper.cli.PkCall;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.runtime.NodeSetup;
import io.pacekeeper.runtime.admin.StoreConnection;
import io.pacekeeper.testkit.store.SimulatedStore;
import io.pacekeeper.testkit.time.Timeline;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

/** A {@link TestCluster} on virtual time that {@code pk} can reach. It needs this package. */
public final class VirtualCluster {
  private final String address = "memory://" + UUID.randomUUID();
  private final MemoryWorld world = new MemoryWorld(Duration.ofSeconds(30), Duration.ZERO);
  private final TestCluster cluster;

  public VirtualCluster() {
    this(2);
  }

  public VirtualCluster(int nodes) {
    cluster = new TestCluster(nodes, world);
  }

  public Timeline timeline() {
    return world.timeline();
  }

  public SimulatedStore store() {
    return world.store();
  }

  public TestCluster cluster() {
    return cluster;
  }

  /** Runs a command. Time passes while it waits. */
  public PkCall pk(String... arguments) {
    return withStore(store -> {
      MemoryProvider.CONNECTIONS.put(address, store);
      try {
        return PkCall.pk(Map.of("PACEKEEPER_STORE", address), arguments);
      } finally {
        MemoryProvider.CONNECTIONS.remove(address);
      }
    });
  }

  public <T> T withStore(Function<StoreConnection, T> work) {
    NodeBuilder<?> tool = world.newBuilder("pk");
    tool.cluster(TestCluster.NAME).node("pk");
    return world.adminConnections(NodeSetup.of(tool), () -> {}).use(work);
  }
}
