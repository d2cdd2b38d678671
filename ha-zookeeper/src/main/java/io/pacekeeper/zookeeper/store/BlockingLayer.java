package io.pacekeeper.zookeeper.store;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.internal.StoreUnreachableException;
import io.pacekeeper.runtime.Clock;
import io.pacekeeper.runtime.admin.StoreConnection;
import io.pacekeeper.runtime.admin.Waiting;
import io.pacekeeper.zookeeper.access.AccessTracker;
import io.pacekeeper.zookeeper.connection.ZnodePaths;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import io.pacekeeper.zookeeper.store.ContainerZnodes.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ClientInfo;
import org.jspecify.annotations.Nullable;

/** Makes blocking requests to ZooKeeper, for tools. Thread-safe. */
public final class BlockingLayer implements AutoCloseable {
  private final ZooKeeperOptions options;
  private final Duration timeout;
  private final ZooKeeperLayer layer;
  private final StoreConnection store;

  public BlockingLayer(ZooKeeperOptions options, Duration timeout) {
    this.options = options;
    this.timeout = timeout;
    this.layer = new ZooKeeperLayer(options);
    this.store =
        new StoreConnection(
            layer::execute,
            layer.stack(),
            name(options),
            layer::tryServers,
            timeout,
            Waiting.inRealTime(Clock.system()::now));
  }

  /**
   * Connects.
   *
   * @throws HaException if that takes too long
   */
  public void connect() {
    layer.start(store);
    store.awaitConnected();
  }

  /** Returns the part that reads and writes documents. */
  public StoreConnection store() {
    return store;
  }

  /** Returns the handle. */
  public ZooKeeper connected() {
    ZooKeeper zooKeeper = layer.connected();
    if (zooKeeper == null) {
      throw new StoreUnreachableException(name(options) + " does not answer");
    }
    return zooKeeper;
  }

  public LastReadings lastReadings() {
    return layer.lastReadings();
  }

  public ZooKeeperErrors errors() {
    return layer.errors();
  }

  /** Returns the message for a denied permission. */
  public String permissionDenied() {
    return layer.errors().describe(Code.NOAUTH);
  }

  /** Reads the current roles. */
  public AccessTracker.Known readAccess() {
    CompletableFuture<Void> done = new CompletableFuture<>();
    ZooKeeper zooKeeper = connected();
    zooKeeper.sync(options.paths().root(), (rc, path, ctx) -> {}, null);
    layer
        .access()
        .read(
            zooKeeper,
            code -> {
              if (code == Code.OK) {
                done.complete(null);
              } else {
                done.completeExceptionally(layer.errors().failure(code));
              }
            });
    store.await(done);
    return layer.access().get();
  }

  /**
   * Returns this client's identities as {@code scheme:name}, or an empty list if they are unknown.
   * Uses a separate connection, because ZooKeeper 3.6 does not support this request, and closes the
   * connection that sends it.
   */
  public List<String> whoAmI() {
    try (BlockingLayer other = new BlockingLayer(options.withoutCreating(), timeout)) {
      other.connect();
      return other.askWhoAmI();
    }
  }

  private List<String> askWhoAmI() {
    ZooKeeper zooKeeper = connected();
    CompletableFuture<List<String>> names =
        CompletableFuture.supplyAsync(
            () -> {
              try {
                List<ClientInfo> known = zooKeeper.whoAmI();
                return Objects.requireNonNullElse(known, List.<ClientInfo>of()).stream()
                    .map(info -> info.getAuthScheme() + ":" + info.getUser())
                    .toList();
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return List.<String>of();
              }
            },
            task -> Thread.ofPlatform().name("ha-zookeeper-who-am-i").daemon().start(task));
    return store.await(names);
  }

  /**
   * Returns the names of the clusters below the chroot.
   *
   * @param named the only cluster to look for if this client may not list the chroot, or null
   */
  public List<String> clusters(@Nullable String named) {
    ZooKeeper zooKeeper = connected();
    CompletableFuture<List<String>> names = new CompletableFuture<>();
    zooKeeper.getChildren(
        options.chroot(),
        false,
        (rc, path, ctx, children) -> {
          Code code = Code.get(rc);
          if (code == Code.OK || code == Code.NONODE) {
            names.complete(children == null ? List.of() : children);
          } else if (code == Code.NOAUTH && named != null) {
            names.complete(List.of(named));
          } else if (code == Code.NOAUTH) {
            names.completeExceptionally(
                new HaException(
                    "permission denied to list the clusters in %s of %s: name the cluster, as with pk --cluster"
                        .formatted(path, name(options))));
          } else {
            names.completeExceptionally(layer.errors().failure(code));
          }
        },
        null);
    Map<String, CompletableFuture<Boolean>> found = new TreeMap<>();
    store.await(names).stream()
        .filter(name -> ZnodePaths.isNode(name) && !name.equals("zookeeper"))
        .forEach(name -> found.put(name, mayBeCluster(zooKeeper, name)));
    return found.keySet().stream()
        .filter(name -> store.await(Objects.requireNonNull(found.get(name))))
        .toList();
  }

  /**
   * Below a wrong chroot lie other znodes, such as the real chroot, which no command may change.
   */
  private CompletableFuture<Boolean> mayBeCluster(ZooKeeper zooKeeper, String name) {
    ZnodePaths paths = new ZnodePaths(options.chroot(), name);
    CompletableFuture<Boolean> answer = new CompletableFuture<>();
    zooKeeper.getChildren(
        paths.root(),
        false,
        (rc, path, ctx, children) ->
            answer.complete(
                children == null
                    ? Code.get(rc) != Code.NONODE
                    : children.isEmpty() || children.stream().anyMatch(paths::isOwnChild)),
        null);
    return answer;
  }

  /** Throws if this connection could not create the cluster's znode. Nothing is written. */
  public void requireRightToCreate() {
    CompletableFuture<Outcome> checked = new CompletableFuture<>();
    layer.guard().readMembers(connected());
    Namesakes.check(connected(), options, checked::complete);
    Outcome outcome = store.await(checked);
    if (outcome.code() != Code.OK) {
      throw StoreUnreachableException.orRefusal(
          ZooKeeperErrors.isOutage(outcome.code()), layer.errors().describe(outcome));
    }
    String refusal =
        options.isProtecting()
            ? null
            : layer.guard().refusalToCreate(options.paths().root(), Ids.OPEN_ACL_UNSAFE);
    if (refusal != null) {
      throw new HaException(refusal);
    }
    List<String> paths = new ArrayList<>(options.paths().ancestors());
    paths.add(options.paths().root());
    for (String path : paths) {
      CompletableFuture<Code> answer = new CompletableFuture<>();
      // The check always fails, after ZooKeeper has judged the creation.
      connected()
          .multi(
              List.of(
                  Op.create(path, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT),
                  Op.check(path, Integer.MAX_VALUE)),
              (rc, any, ctx, results) -> answer.complete(Code.get(rc)),
              null);
      CompletableFuture<Boolean> absent = new CompletableFuture<>();
      connected()
          .exists(
              path,
              false,
              (rc, any, ctx, stat) -> absent.complete(Code.get(rc) == Code.NONODE),
              null);
      if (store.await(absent)) {
        if (store.await(answer) == Code.NOAUTH) {
          throw new HaException(ZooKeeperErrors.mayNotCreate(options, path));
        }
        return;
      }
    }
  }

  /** Asks ZooKeeper, with one small request, whether this connection may read the cluster. */
  public boolean mayRead() {
    CompletableFuture<Code> answer = new CompletableFuture<>();
    connected()
        .getChildren(
            options.paths().root(),
            false,
            (rc, path, ctx, children) -> answer.complete(Code.get(rc)),
            null);
    Code code = store.await(answer);
    if (code != Code.OK && code != Code.NOAUTH) {
      throw layer.errors().failure(code);
    }
    return code == Code.OK;
  }

  @Override
  public void close() {
    layer.close();
  }

  /** Returns the store's name for messages. */
  public static String name(ZooKeeperOptions options) {
    return "ZooKeeper at " + options.connectString();
  }
}
