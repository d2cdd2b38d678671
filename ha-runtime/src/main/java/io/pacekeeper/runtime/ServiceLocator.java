package io.pacekeeper.runtime;

import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.api.ShardOwner;
import io.pacekeeper.api.internal.ToolApi;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.membership.ServiceDirectory;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.protocol.GroupName;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.runtime.operation.ActiveResources;
import io.pacekeeper.runtime.operation.Answers;
import io.pacekeeper.runtime.operation.OwnInstances;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells the application where services are active, based on the controller's latest view. Each call
 * first checks that this node's lease is still valid. If it is not, the result is empty, because
 * the other nodes may have stopped or moved their services in the meantime. No exception is thrown,
 * since callers must handle an empty result anyway.
 *
 * <p>See {@code docs/design/shards.md#the-owner-of-a-key}.
 */
@ToolApi
public final class ServiceLocator {
  private final String node;
  private final ActiveResources active;
  private final Duration riddenOut;
  private final LongSupplier nanoTime;
  private final CountDownLatch complete = new CountDownLatch(1);

  /** Until when callers wait for the reports; null until somebody needs them. */
  private final AtomicReference<@Nullable Long> deadline = new AtomicReference<>();

  private volatile Known known =
      new Known(new Effect.Located(List.of()), null, new ConcurrentHashMap<>(), new Answers<>());

  /**
   * What the controller said.
   *
   * @param untilNanos when that is too old; null if it is not for now
   * @param owners the owners of the shards that somebody has asked for, by resource. Callers fill
   *     it, so the loop neither works for it nor waits for it
   * @param found the same for the active instances
   */
  private record Known(
      Effect.Located located,
      @Nullable Long untilNanos,
      Map<String, List<Optional<ShardOwner>>> owners,
      Answers<Found> found) {}

  /** The active instances of a resource, and what else than {@link Known} they depend on. */
  private record Found(
      List<ActiveInstance> all, Optional<ActiveInstance> first, OwnInstances own, boolean tooOld) {}

  /**
   * Creates the locator of a node that knows nothing yet.
   *
   * @param riddenOut how long a node without a lease goes on answering when it is cut off
   * @param nanoTime the monotonic clock of the node
   */
  public ServiceLocator(
      String node, ActiveResources active, Duration riddenOut, LongSupplier nanoTime) {
    this.node = node;
    this.active = active;
    this.riddenOut = riddenOut;
    this.nanoTime = nanoTime;
  }

  /** Takes in what the controller says. Only the loop's thread calls this. */
  @SuppressWarnings("ReferenceEquality")
  public void update(Effect.Located next) {
    Long until = next.untilNanos();
    if (until == null && !next.followed()) {
      Long before = known.untilNanos();
      until = before == null ? nanoTime.getAsLong() + riddenOut.toNanos() : before;
    }
    // A renewal of the lease brings the very same map, and any changed document a new one.
    boolean same = next.members() == known.located().members();
    known =
        new Known(next, until, same ? known.owners() : new ConcurrentHashMap<>(), new Answers<>());
    if (next.reports() != null) {
      complete.countDown();
    }
  }

  /** Returns the active instances of a resource without waiting; none if the node cannot know. */
  public List<ActiveInstance> find(String resource) {
    return answer(resource).all();
  }

  /** Returns the first of those. */
  Optional<ActiveInstance> findFirst(String resource) {
    return answer(resource).first();
  }

  private Found answer(String resource) {
    Known last = known;
    boolean tooOld = isTooOld(last);
    Found kept = last.found().get(resource);
    if (kept != null && kept.tooOld() == tooOld && kept.own().isCurrent()) {
      return kept;
    }
    // This node knows its own instances before the store does.
    // Take this node's instances from memory, so that they are found as soon as isActive is true.
    OwnInstances own = active.locate(GroupName.last(resource, last.located().definitions()), node);
    List<ActiveInstance> all = merge(own.list(), tooOld ? List.of() : stored(last, resource));
    return last.found().keep(resource, new Found(all, all.stream().findFirst(), own, tooOld));
  }

  private List<ActiveInstance> merge(List<ActiveInstance> own, List<ActiveInstance> stored) {
    if (own.isEmpty()) {
      return stored;
    }
    Stream<ActiveInstance> others = stored.stream().filter(one -> !one.node().equals(node));
    return Stream.concat(own.stream(), others).sorted(ServiceDirectory.ORDER).toList();
  }

  private List<ActiveInstance> stored(Known last, String resource) {
    List<ActiveInstance> found = ServiceDirectory.find(last.located(), resource);
    if (last.located().followed()) {
      return found;
    }
    // A node that is cut off cannot write what it has stopped.
    return found.stream()
        .filter(one -> !one.node().equals(node) || active.has(one.resource(), one.instance()))
        .toList();
  }

  /** Returns the owner of a key without waiting for the store; none if the node cannot know. */
  public Optional<ShardOwner> ownerOf(String resource, String key) {
    Objects.requireNonNull(key, "key");
    Known last = known;
    if (isTooOld(last)) {
      return Optional.empty();
    }
    List<Optional<ShardOwner>> owners = owners(last, resource);
    if (owners == null) {
      return Optional.empty();
    }
    int shard = ShardOwner.shardOf(key, owners.size());
    Optional<ShardOwner> owner = owners.get(shard);
    if (owner.isEmpty()) {
      return unreportedOwner(last.located(), resource, shard);
    } else if (last.located().followed()) {
      return owner;
    }
    String id = GroupName.last(resource, last.located().definitions());
    return owner.filter(one -> !one.local() || active.has(id, shard));
  }

  /** A shard that {@link #find} shows on this node has an owner, too. */
  private Optional<ShardOwner> unreportedOwner(Effect.Located located, String resource, int shard) {
    String id = GroupName.last(resource, located.definitions());
    MemberDocument self = located.members().get(node);
    return self == null
        ? Optional.empty()
        : active
            .find(InstanceName.of(id, shard))
            .map(own ->
                new ShardOwner(
                    shard, node, ServiceDirectory.address(self), own.fencingToken(), true));
  }

  /** Returns null for a name without shards. That is not kept, as callers may try any number. */
  private @Nullable List<Optional<ShardOwner>> owners(Known last, String resource) {
    List<Optional<ShardOwner>> kept = last.owners().get(resource);
    if (kept != null) {
      return kept;
    }
    return last.owners()
        .computeIfAbsent(
            resource,
            id -> {
              List<Optional<ShardOwner>> found = ServiceDirectory.owners(last.located(), id, node);
              return found.isEmpty() ? null : found;
            });
  }

  private boolean isTooOld(Known last) {
    Long until = last.untilNanos();
    return until != null && nanoTime.getAsLong() - until >= 0;
  }

  boolean hasReports() {
    return complete.getCount() == 0;
  }

  /**
   * Waits until the reports have been read for the first time.
   *
   * @param ask asks the controller to read the reports of all nodes from now on
   * @param timeout how long to wait for them. All calls share this time, so that they do not block
   *     while the store is away
   */
  void awaitReports(Runnable ask, Duration timeout) {
    long own = System.nanoTime() + timeout.toNanos();
    Long until = deadline.compareAndExchange(null, own);
    if (until == null) {
      ask.run();
    }
    try {
      // Without the reports, the answer still has what was published.
      var _ =
          complete.await((until == null ? own : until) - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
