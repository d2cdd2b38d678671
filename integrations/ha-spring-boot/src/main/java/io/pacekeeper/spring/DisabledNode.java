package io.pacekeeper.spring;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.api.ClusterListener;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Explanation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.LocalStatus;
import io.pacekeeper.api.NodeObserver;
import io.pacekeeper.api.ResourceListener;
import io.pacekeeper.api.ShardOwner;
import io.pacekeeper.api.admin.ClusterAdmin;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** What beans get for a node while the starter is off. Nothing is ever active on it. */
final class DisabledNode implements HaNode {
  private static final String NAME = "disabled";

  private final CountDownLatch open = new CountDownLatch(1);
  private final CompletableFuture<Void> closed = new CompletableFuture<>();

  private static IllegalStateException refusal() {
    return new IllegalStateException(
        "there is no cluster, because pacekeeper.enabled is false: turn it on, in a test with @AutoConfigureTestNode");
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public void start() {}

  @Override
  public void join() {
    throw refusal();
  }

  @Override
  public void add(Object resource) {}

  @Override
  public void remove(String resource) {}

  @Override
  public void attribute(String name, String value) {}

  @Override
  public Optional<Activation> activation(String resource) {
    return Optional.empty();
  }

  @Override
  public boolean awaitActive(String resource, Duration timeout) throws InterruptedException {
    // A caller that asks in a loop must not spin.
    var _ = open.await(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
    return false;
  }

  @Override
  public void release(String resource) {}

  @Override
  public List<ActiveInstance> locateAll(String resource) {
    return List.of();
  }

  @Override
  public Optional<ShardOwner> ownerOf(String resource, String key) {
    return Optional.empty();
  }

  @Override
  public LocalStatus localStatus() {
    return new LocalStatus(
        NAME,
        NAME,
        LocalStatus.State.OFFLINE,
        false,
        Duration.ZERO,
        Duration.ZERO,
        null,
        new TreeSet<>(),
        new TreeMap<>());
  }

  @Override
  public ClusterStatus status() {
    throw refusal();
  }

  @Override
  public Explanation explain(String resource) {
    throw refusal();
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // It must be the same object.
  public ClusterAdmin admin() {
    // A bean may keep it from its constructor on, so only its use fails.
    return (ClusterAdmin)
        Proxy.newProxyInstance(
            ClusterAdmin.class.getClassLoader(),
            new Class<?>[] {ClusterAdmin.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "equals" -> proxy == arguments[0];
                  case "hashCode" -> System.identityHashCode(proxy);
                  case "toString" -> NAME;
                  default -> throw refusal();
                });
  }

  @Override
  public void addListener(ClusterListener listener) {}

  @Override
  public void addListener(String resource, ResourceListener listener) {}

  @Override
  public void addObserver(NodeObserver observer) {}

  @Override
  public CompletionStage<Void> leave() {
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public void close() {
    open.countDown();
    closed.complete(null);
  }

  @Override
  public CompletionStage<Void> whenClosed() {
    return closed.copy();
  }
}
