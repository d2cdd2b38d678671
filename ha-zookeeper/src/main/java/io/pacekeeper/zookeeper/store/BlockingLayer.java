package io.pacekeeper.zookeeper.store;

import io.pacekeeper.api.HaException;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Effect.Interest;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.zookeeper.access.AccessTracker;
import io.pacekeeper.zookeeper.connection.ConnectionTrial;
import io.pacekeeper.zookeeper.connection.ZnodePaths;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;

/** The cluster layer for somebody who waits for each answer. Safe for use by several threads. */
public final class BlockingLayer implements AutoCloseable {
  private final ZooKeeperOptions options;
  private final Duration timeout;
  private final ZooKeeperLayer layer;
  private final AtomicLong requests = new AtomicLong();
  private final ConcurrentMap<Long, CompletableFuture<Input.FromLayer>> waiting =
      new ConcurrentHashMap<>();
  private volatile CompletableFuture<Void> connected = new CompletableFuture<>();
  private volatile Runnable onChange = () -> {};

  public BlockingLayer(ZooKeeperOptions options, Duration timeout) {
    this.options = options;
    this.timeout = timeout;
    this.layer = new ZooKeeperLayer(options);
  }

  /**
   * Connects.
   *
   * @throws HaException if that takes too long
   */
  public void connect() {
    layer.start(this::take);
    awaitConnected();
  }

  /** Waits until there is a connection. */
  public void awaitConnected() {
    await(
        connected,
        "ZooKeeper at " + options.connectString() + " cannot be reached",
        () -> ": " + ConnectionTrial.explain(options));
  }

  /** Returns the handle. */
  public ZooKeeper connected() {
    ZooKeeper zooKeeper = layer.connected();
    if (zooKeeper == null) {
      throw new HaException(noAnswer());
    }
    return zooKeeper;
  }

  public ZooKeeperErrors errors() {
    return layer.errors();
  }

  /** Returns that this is nobody to the cluster. */
  public String permissionDenied() {
    return layer.errors().describe(Code.NOAUTH);
  }

  /** Reads who may do what. */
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
                done.completeExceptionally(new HaException(layer.errors().describe(code)));
              }
            });
    await(done, noAnswer());
    return layer.access().get();
  }

  /** Returns who this is to ZooKeeper, each as scheme, colon and name; nobody if it cannot say. */
  public List<String> whoAmI() {
    ZooKeeper zooKeeper = connected();
    CompletableFuture<List<String>> names =
        CompletableFuture.supplyAsync(
            () -> {
              try {
                return zooKeeper.whoAmI().stream()
                    .map(info -> info.getAuthScheme() + ":" + info.getUser())
                    .toList();
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return List.<String>of();
              }
            });
    return await(names, noAnswer());
  }

  /** Reads everything, again if the connection was interrupted meanwhile. */
  public List<Stored> read() {
    Input.FromLayer answer = askToRead();
    if (!(answer instanceof Input.ReadDone) && layer.connected() == null) {
      awaitConnected();
      answer = askToRead();
    }
    if (answer instanceof Input.ReadDone done) {
      return done.documents();
    }
    throw new HaException(
        answer instanceof Input.ReadFailed failed
            ? failed.reason()
            : "the cluster's documents could not be read");
  }

  private Input.FromLayer askToRead() {
    return ask(request -> new Effect.Read(request, new Interest("", true)));
  }

  /** Writes all of a transaction or nothing, once. */
  public Input.FromLayer commit(Transaction transaction) {
    return ask(request -> new Effect.Commit(request, transaction));
  }

  /** Has a callback called, from now on, whenever anything may have changed. */
  public void watch(Runnable callback) {
    onChange = callback;
    layer.execute(new Effect.Watch(new Interest("", true)));
  }

  /** Returns the names of the clusters that are beside this one. */
  public List<String> clusters() {
    ZooKeeper zooKeeper = connected();
    CompletableFuture<List<String>> names = new CompletableFuture<>();
    zooKeeper.getChildren(
        options.chroot(),
        false,
        (rc, path, ctx, children) -> {
          Code code = Code.get(rc);
          if (code == Code.OK || code == Code.NONODE) {
            names.complete(children == null ? List.of() : children);
          } else {
            names.completeExceptionally(new HaException(layer.errors().describe(code)));
          }
        },
        null);
    return await(names, noAnswer()).stream()
        .filter(name -> ZnodePaths.isNode(name) && !name.equals("zookeeper"))
        .sorted()
        .toList();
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
    Code code = await(answer, noAnswer());
    if (code != Code.OK && code != Code.NOAUTH) {
      throw new HaException(layer.errors().describe(code));
    }
    return code == Code.OK;
  }

  @Override
  public void close() {
    layer.close();
  }

  private Input.FromLayer ask(LongFunction<Effect.ToLayer> effect) {
    long request = requests.incrementAndGet();
    CompletableFuture<Input.FromLayer> answer = new CompletableFuture<>();
    waiting.put(request, answer);
    try {
      layer.execute(effect.apply(request));
      return await(answer, noAnswer());
    } finally {
      waiting.remove(request);
    }
  }

  private String noAnswer() {
    return "ZooKeeper at " + options.connectString() + " does not answer";
  }

  private <T> T await(CompletableFuture<T> future, String complaint) {
    return await(future, complaint, () -> "");
  }

  /**
   * Waits for an answer.
   *
   * @param cause ends the complaint when the time is up
   */
  private <T> T await(CompletableFuture<T> future, String complaint, Supplier<String> cause) {
    try {
      return future.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      throw new HaException(complaint + " within " + timeout.toMillis() + " ms" + cause.get(), e);
    } catch (ExecutionException e) {
      throw e.getCause() instanceof HaException told ? told : new HaException(complaint, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new HaException(complaint + ": interrupted while waiting", e);
    }
  }

  private void take(Input.FromLayer input) {
    if (input instanceof Input.Connected) {
      connected.complete(null);
      onChange.run();
    } else if (input instanceof Input.Disconnected) {
      connected = new CompletableFuture<>();
    } else if (input instanceof Input.NotAdmitted refusal) {
      connected.completeExceptionally(new HaException(refusal.reason()));
    } else if (input instanceof Input.Changed || input instanceof Input.Removed) {
      onChange.run();
    } else if (input instanceof Input.Committed committed) {
      answer(committed.request(), input);
    } else if (input instanceof Input.Conflicted conflicted) {
      answer(conflicted.request(), input);
    } else if (input instanceof Input.Refused refused) {
      answer(refused.request(), input);
    } else if (input instanceof Input.Uncertain uncertain) {
      answer(uncertain.request(), input);
    } else if (input instanceof Input.ReadDone done) {
      answer(done.request(), input);
    } else if (input instanceof Input.ReadFailed failed) {
      answer(failed.request(), input);
    }
  }

  private void answer(long request, Input.FromLayer input) {
    CompletableFuture<Input.FromLayer> asked = waiting.get(request);
    if (asked != null) {
      asked.complete(input);
    }
  }
}
