package io.pacekeeper.zookeeper.local;

import io.pacekeeper.api.Durations;
import io.pacekeeper.api.HaException;
import io.pacekeeper.runtime.LocalStore;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/** A ZooKeeper server in this JVM, with a separate network to each node. */
public final class LocalZooKeeper implements LocalStore {
  private static final Duration SESSION_TIMEOUT = Duration.ofSeconds(4);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** The constant from which, with its ID, ZooKeeper derives the password of a session. */
  private static final long SESSION_SECRET = 0xB3415C00L;

  private static final int PASSWORD_LENGTH = 16;

  private final Map<String, LocalNetwork> networks = new ConcurrentHashMap<>();
  private @Nullable Path folder;
  private @Nullable EmbeddedZooKeeper server;

  /** Creates a server that is not started. */
  public LocalZooKeeper() {}

  @Override
  public void start() {
    try {
      Path created = Files.createTempDirectory("pacekeeper-test");
      folder = created;
      EmbeddedZooKeeper starting = new EmbeddedZooKeeper(created);
      server = starting;
      starting.start();
    } catch (IOException e) {
      throw new UncheckedIOException("the folder for ZooKeeper's data cannot be created", e);
    }
  }

  private EmbeddedZooKeeper server() {
    EmbeddedZooKeeper started = server;
    if (started == null) {
      throw new IllegalStateException("the ZooKeeper server is not started: call start first");
    }
    return started;
  }

  @Override
  public NodeBuilder<?> newBuilder(String node) {
    LocalNetwork network = new LocalNetwork(server().connectString());
    LocalNetwork former = networks.put(node, network);
    if (former != null) {
      former.close();
    }
    return ZooKeeperNode.builder(network.connectString())
        .sessionTimeout(SESSION_TIMEOUT)
        .warmup(false);
  }

  @Override
  public void cutOff(String node) {
    network(node).cut();
  }

  @Override
  public void hold(String node) {
    network(node).hold();
  }

  @Override
  public void heal(String node) {
    network(node).heal();
  }

  private LocalNetwork network(String node) {
    LocalNetwork network = networks.get(node);
    if (network == null) {
      throw new IllegalArgumentException("there is no node " + node);
    }
    return network;
  }

  /** Connects to the session as its client does, and closes it. */
  @Override
  public void expire(long session) {
    byte[] password = new byte[PASSWORD_LENGTH];
    new Random(session ^ SESSION_SECRET).nextBytes(password);
    CountDownLatch connected = new CountDownLatch(1);
    try (ZooKeeper client =
        new ZooKeeper(
            server().connectString(),
            (int) SESSION_TIMEOUT.toMillis(),
            event -> {
              if (event.getState() == KeeperState.SyncConnected) {
                connected.countDown();
              }
            },
            session,
            password)) {
      if (!connected.await(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        throw new HaException("ZooKeeper does not answer within " + Durations.format(TIMEOUT));
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the session cannot be ended", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    networks.values().forEach(LocalNetwork::close);
    EmbeddedZooKeeper running = server;
    if (running != null) {
      running.close();
    }
    Path written = folder;
    if (written != null) {
      delete(written);
    }
  }

  private static void delete(Path folder) {
    try (Stream<Path> files = Files.walk(folder)) {
      List<Path> innerFirst = files.sorted(Comparator.reverseOrder()).toList();
      for (Path file : innerFirst) {
        Files.deleteIfExists(file);
      }
    } catch (IOException | UncheckedIOException e) {
      // Any remaining files are in the temporary folder.
    }
  }
}
