package io.pacekeeper.store;

import io.pacekeeper.runtime.NodeBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * How a node connects to its store. A null value selects the store's default.
 *
 * @param sessionTimeout how long the store keeps the session of a silent node
 * @param companionLog the folder in which the node's companion logs
 * @param borrowed the current properties of the application's own connections to a database
 */
public record NodeConnection(
    StoreSettings store,
    @Nullable Duration sessionTimeout,
    @Nullable Path companionLog,
    Supplier<Map<String, String>> borrowed) {

  public NodeConnection(
      StoreSettings store, @Nullable Duration sessionTimeout, @Nullable Path companionLog) {
    this(store, sessionTimeout, companionLog, Map::of);
  }

  /** Returns a builder from the store that the address names. */
  public NodeBuilder<?> newBuilder() {
    return store.provider().node(this);
  }
}
