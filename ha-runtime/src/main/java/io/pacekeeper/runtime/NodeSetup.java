package io.pacekeeper.runtime;

import io.pacekeeper.api.ClusterListener;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.internal.ToolApi;
import io.pacekeeper.core.controller.NodeOptions;
import io.pacekeeper.runtime.fencing.FencingSettings;
import io.pacekeeper.runtime.peer.PeerSettings;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Supplier;

/**
 * What an application has told a {@link NodeBuilder}, for test kits, which run nodes on threads and
 * in a time of their own.
 *
 * @param cluster the cluster's name
 * @param node the node's name
 * @param options the settings that its controller needs
 * @param resources the resources that it has code for
 * @param listeners the listeners that receive all events
 * @param fencing its fencing devices
 * @param peers its peer port
 * @param layers creates a connection to the cluster's store
 */
@ToolApi
public record NodeSetup(
    String cluster,
    String node,
    NodeOptions options,
    List<Resource> resources,
    List<ClusterListener> listeners,
    FencingSettings fencing,
    PeerSettings peers,
    Supplier<ClusterLayer> layers) {

  /**
   * Returns what a builder has been told.
   *
   * @throws IllegalArgumentException if the name of the cluster or the node is missing
   */
  public static NodeSetup of(NodeBuilder<?> builder) {
    return builder.setup();
  }

  /**
   * Records that the cluster's name is a default and not the user's choice. Setting another name on
   * the builder clears the flag.
   */
  public static void markClusterAsDefault(NodeBuilder<?> builder) {
    builder.markClusterAsDefault();
  }

  /**
   * Sets which lost environment variables keep the node from starting. A variable is lost if the
   * shell that started this JVM did not pass it on, as dash does with names that contain dots. The
   * rule gets the variable's name and value, and returns true to refuse the start.
   */
  public static void judgeLostVariablesBy(
      NodeBuilder<?> builder, BiPredicate<String, String> rule) {
    builder.judgeLostVariablesBy(rule);
  }

  /** Builds the node that one builder describes, on the store that another connects to. */
  public static HaNode build(NodeBuilder<?> builder, NodeBuilder<?> store) {
    return builder.buildOn(store);
  }
}
