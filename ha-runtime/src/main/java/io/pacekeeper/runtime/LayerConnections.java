package io.pacekeeper.runtime;

import com.google.common.base.Ascii;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.api.internal.ToolApi;
import io.pacekeeper.core.admin.Refusals;
import io.pacekeeper.core.controller.NodeOptions;
import io.pacekeeper.runtime.admin.Administration;
import io.pacekeeper.runtime.admin.StoreConnection;
import io.pacekeeper.runtime.admin.Waiting;
import io.pacekeeper.runtime.operation.RunningOperations;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Opens a connection of its own for each change, so that no change can delay a node's lease. */
@ToolApi
public final class LayerConnections implements Administration.Connections {
  private final Supplier<? extends ClusterLayer> layers;
  private final Duration timeout;
  private final Waiting waiting;

  /**
   * Creates the source of connections.
   *
   * @param timeout how long connecting and each request may take
   */
  public LayerConnections(
      Supplier<? extends ClusterLayer> layers, Duration timeout, Waiting waiting) {
    this.layers = layers;
    this.timeout = timeout;
    this.waiting = waiting;
  }

  /** Returns the administrator of a node. All nodes of an application are the same author. */
  public ClusterAdmin admin(
      String cluster, String node, NodeOptions options, RunningOperations operations) {
    String author =
        Ascii.truncate("application " + options.application().name(), Refusals.MAX_OWNER, "...");
    return new Administration(this, cluster, author, node, operations);
  }

  @Override
  public <T> T use(Function<StoreConnection, T> work) {
    try (ClusterLayer layer = layers.get()) {
      StoreConnection store =
          new StoreConnection(
              layer::execute,
              layer.stack(),
              "the cluster's store",
              layer::whyDisconnected,
              timeout,
              waiting);
      layer.start(store);
      store.awaitConnected();
      return work.apply(store);
    }
  }

  @Override
  public void fork(Consumer<Administration.Connections> work) {
    waiting.fork(own -> work.accept(new LayerConnections(layers, timeout, own)));
  }
}
