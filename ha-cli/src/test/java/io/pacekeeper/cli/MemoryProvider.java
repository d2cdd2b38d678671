package io.pacekeeper.cli;

import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.runtime.Clock;
import io.pacekeeper.runtime.ClusterLayer;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.runtime.admin.StoreConnection;
import io.pacekeeper.runtime.admin.Waiting;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.ClusterClient.WriteResult;
import io.pacekeeper.store.ClusterFollower;
import io.pacekeeper.store.NodeConnection;
import io.pacekeeper.store.StoreProvider;
import io.pacekeeper.store.StoreSettings;
import io.pacekeeper.store.json.UnknownFields;
import io.pacekeeper.testkit.InMemoryStore;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** All that the tools need of a second store, for the address {@code memory://NAME}. */
public final class MemoryProvider implements StoreProvider {
  /** The stores that exist, by address. */
  public static final Map<String, InMemoryStore> STORES = new ConcurrentHashMap<>();

  /** Connections that a test has opened and will close, by address. */
  public static final Map<String, StoreConnection> CONNECTIONS = new ConcurrentHashMap<>();

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @Override
  public String scheme() {
    return "memory";
  }

  @Override
  public void check(StoreSettings settings) {
    if (!CONNECTIONS.containsKey(settings.address())) {
      storeOf(settings);
    }
  }

  @Override
  public ClusterClient connect(StoreSettings settings, boolean create) {
    StoreConnection lent = CONNECTIONS.get(settings.address());
    if (lent != null) {
      return new Client(settings, () -> {}, lent);
    }
    InMemoryStore store = storeOf(settings);
    ClusterLayer layer = store.newLayer();
    StoreConnection connection =
        new StoreConnection(
            layer::execute,
            layer.stack(),
            settings.address(),
            layer::whyDisconnected,
            TIMEOUT,
            Waiting.inRealTime(Clock.system()::now));
    layer.start(connection);
    connection.awaitConnected();
    return new Client(settings, layer::close, connection);
  }

  @Override
  public NodeBuilder<?> node(NodeConnection connection) {
    return new Builder(storeOf(connection.store())).cluster("shop");
  }

  private static InMemoryStore storeOf(StoreSettings settings) {
    return Objects.requireNonNull(STORES.get(settings.address()));
  }

  private record Client(StoreSettings settings, Runnable closing, StoreConnection store)
      implements ClusterClient {
    @Override
    public String cluster() {
      return "shop";
    }

    @Override
    public ClusterFollower follower() {
      return new ClusterFollower("the memory", TIMEOUT, filter -> storeOf(settings).newLayer());
    }

    /** This store keeps records, which have no unknown fields. */
    @Override
    public UnknownFields unknownFields(Stored read) {
      return UnknownFields.NONE;
    }

    @Override
    public WriteResult writeCopies(
        Transaction transaction, Map<DocumentKey, UnknownFields> fields) {
      return write(transaction);
    }

    @Override
    public boolean mayRead() {
      return true;
    }

    @Override
    public boolean isOpen() {
      return true;
    }

    @Override
    public void close() {
      closing.run();
    }
  }

  private static final class Builder extends NodeBuilder<Builder> {
    private final InMemoryStore store;

    Builder(InMemoryStore store) {
      this.store = store;
    }

    @Override
    protected Builder self() {
      return this;
    }

    @Override
    protected ClusterLayer newLayer(String cluster, String node, LeaseOptions lease) {
      return store.newLayer();
    }
  }
}
