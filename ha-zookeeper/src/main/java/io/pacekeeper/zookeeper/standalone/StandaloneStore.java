package io.pacekeeper.zookeeper.standalone;

import com.google.common.collect.Maps;
import io.pacekeeper.api.HaException;
import io.pacekeeper.core.cib.DeclaredProperties;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.runtime.Clock;
import io.pacekeeper.runtime.ClusterLayer;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import io.pacekeeper.zookeeper.store.BlockingLayer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The store of a standalone node: an embedded ZooKeeper server in a locked folder. The server runs
 * for as long as a connection from {@link #newLayer} is open.
 *
 * <p>Before the node joins, this class ends any lease that an earlier JVM has left in the folder,
 * so that services need not wait for that lease to expire. It also raises {@code max-lease} if
 * necessary, so that the node's lease may have any length.
 *
 * <p>See {@code docs/design/zookeeper.md#a-standalone-node}.
 */
public final class StandaloneStore {
  private static final Logger LOG = LoggerFactory.getLogger(StandaloneStore.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final Path path;
  private final Set<StandaloneLayer> layers = ConcurrentHashMap.newKeySet();
  private final AwakeClock clock = new AwakeClock(System::nanoTime);
  private @Nullable Running running;

  /** A server that runs for one node. */
  record Running(
      StandaloneFolder folder, FolderServer server, ZooKeeperOptions options, String node) {}

  public StandaloneStore(Path folder) {
    if (folder.toString().isBlank()) {
      throw new IllegalArgumentException(
          "the standalone folder has no name: give one such as .pacekeeper");
    }
    this.path = folder.toAbsolutePath();
  }

  /** Returns the clock for the node, which leaves out pauses of the JVM while it is alone. */
  public Clock clock() {
    return clock;
  }

  /** Returns a layer that is not started. The servers in the options do not count. */
  public ClusterLayer newLayer(ZooKeeperOptions options, String node, Duration lease) {
    return new StandaloneLayer(this, options, node, lease);
  }

  synchronized Running open(
      StandaloneLayer layer, ZooKeeperOptions options, String node, Duration lease) {
    Running current = running;
    // The lock refuses another node from the same builder.
    if (current == null
        || !current.node().equals(node)
        || !current.options().cluster().equals(options.cluster())) {
      current = start(options, node, lease);
      try {
        clock.watch(new FolderRivals(current));
      } catch (OutOfMemoryError e) {
        stop(current.server(), current.folder());
        throw e;
      }
      running = current;
    }
    layers.add(layer);
    return current;
  }

  synchronized void close(StandaloneLayer layer) {
    Running current = running;
    if (layers.remove(layer) && layers.isEmpty() && current != null) {
      running = null;
      clock.unwatch();
      stop(current.server(), current.folder());
    }
  }

  private Running start(ZooKeeperOptions given, String node, Duration lease) {
    if (Boolean.parseBoolean(given.properties().get(ZKClientConfig.SECURE_CLIENT))
        || !given.identities().isEmpty()) {
      throw new HaException(
          "a standalone node has neither TLS nor logins: remove zookeeper.client.secure and nodeIdentities");
    }
    CompletableFuture<Running> started = new CompletableFuture<>();
    // The threads of the server inherit this, so that they keep a JVM alive no more than a node.
    Thread.ofPlatform()
        .name("ha-standalone")
        .daemon()
        .start(() -> start(given, node, lease, started));
    try {
      started.get(TIMEOUT.multipliedBy(2).toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      started.completeExceptionally(
          new HaException("the start of the standalone node was interrupted"));
    } catch (ExecutionException | TimeoutException e) {
      started.completeExceptionally(e);
    }
    try {
      return started.join();
    } catch (CompletionException e) {
      throw explain(Objects.requireNonNullElse(e.getCause(), e));
    }
  }

  /** Stops the server again if nobody waits for it any more. */
  private void start(
      ZooKeeperOptions given, String node, Duration lease, CompletableFuture<Running> started) {
    StandaloneFolder folder = null;
    FolderServer server = null;
    try {
      folder = StandaloneFolder.lock(path);
      server = FolderServer.start(folder.data(), folder.lastPort(), this::serverFailed);
      int port = server.address().getPort();
      ZooKeeperOptions options =
          given
              .withServers(StandaloneFolder.HOST + ":" + port)
              // The JVM may have these for its other clients.
              .withProperty(ZKClientConfig.SECURE_CLIENT, "false")
              .withProperty(ZKClientConfig.ENABLE_CLIENT_SASL_KEY, "false");
      prepare(options, node, lease, folder.lastIncarnation());
      folder.announce(port);
      LOG.warn(
          "cluster={} node={} runs STANDALONE, as a cluster of one without failover. An instance with another"
              + " folder would run every service a second time, so use ZooKeeper in production. To see it: pk --store standalone://{} status",
          options.cluster(),
          node,
          path);
      if (!started.complete(new Running(folder, server, options, node))) {
        stop(server, folder);
      }
    } catch (Throwable e) {
      stop(server, folder);
      started.completeExceptionally(e);
    }
  }

  private HaException explain(Throwable cause) {
    if (cause instanceof HaException told) {
      return told;
    }
    return new HaException(
        cause instanceof LinkageError
            ? "a standalone node needs ZooKeeper 3.9 or newer, io.dropwizard.metrics:metrics-core and org.xerial.snappy:snappy-java: do not exclude them"
            : "the standalone folder %s cannot be used (%s): choose a writable folder on a local disk, or delete a damaged one to start afresh"
                .formatted(path, cause),
        cause);
  }

  /** Writes what lets the node join at once. */
  private static void prepare(ZooKeeperOptions options, String node, Duration lease, String ended) {
    try (BlockingLayer layer = new BlockingLayer(options, TIMEOUT)) {
      layer.connect();
      Map<DocumentKey, Stored> documents = Maps.uniqueIndex(layer.store().read(), Stored::key);
      List<Transaction.Step> steps = endLease(documents, ended, node);
      steps.addAll(allowLease(documents.get(DocumentKey.CONFIG), lease));
      if (!steps.isEmpty()) {
        // After a conflict the node says what it waits for, as in any cluster.
        layer.store().commit(new Transaction(steps));
      }
    }
  }

  /**
   * Ends the lease of the incarnation that had the lock before. The lock proves nothing of any
   * other, such as a node that somebody has pointed at the server's port.
   */
  private static List<Transaction.Step> endLease(
      Map<DocumentKey, Stored> documents, String ended, String by) {
    List<Transaction.Step> steps = new ArrayList<>();
    for (Stored stored : documents.values()) {
      if (stored.document() instanceof LeaseDocument lease
          && !lease.state().isOver()
          && lease.incarnation().equals(ended)) {
        DocumentKey key = DocumentKey.fencing(stored.key().node());
        Stored fencing = documents.get(key);
        steps.add(Transaction.write(stored.key(), stored, lease.with(LeaseDocument.State.DEAD)));
        steps.add(
            Transaction.write(
                key, fencing, FencingDocument.afterLeaseEnd(fencing, ended, by, Instant.now())));
      } else if (stored.document() instanceof MemberDocument member
          && member.incarnation().equals(ended)) {
        steps.add(new Transaction.Delete(stored.key(), stored.version()));
      }
    }
    return steps;
  }

  /** Raises max-lease for a debugger's long lease: nobody can do that before the node starts. */
  private static List<Transaction.Step> allowLease(@Nullable Stored stored, Duration lease) {
    ConfigDocument config = stored == null ? ConfigDocument.EMPTY : stored.as(ConfigDocument.class);
    if (config == null || lease.compareTo(config.options().maxLease()) <= 0) {
      return List.of();
    }
    ConfigDocument raised = DeclaredProperties.set(config, "max-lease", lease.toMillis() + "ms");
    return List.of(Transaction.write(DocumentKey.CONFIG, stored, raised));
  }

  private void serverFailed() {
    HaException cause =
        new HaException(
            "its standalone server has failed: check that %s exists and has room, and start again"
                .formatted(path));
    layers.forEach(layer -> layer.broken(cause));
  }

  private void stop(@Nullable FolderServer server, @Nullable StandaloneFolder folder) {
    try (folder) {
      if (server != null) {
        server.close();
      }
    } catch (IOException e) {
      LOG.warn("failed to close the standalone folder {}", path, e);
    }
  }
}
