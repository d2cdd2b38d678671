package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Durations;
import io.pacekeeper.api.ResourceListener;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.protocol.InstanceName;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The resources that are active on this node, as the application sees them. Answers from memory and
 * without locks, so that nothing that hangs can delay an answer. Each answer compares the clock
 * with the end of the lease.
 */
public final class ActiveResources {
  /** How often a waiting thread looks: a lease that was renewed late makes no noise. */
  private static final long LOOK_EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final Runnable news;

  /** The permissions of the resources and instances that have started, by name. */
  private final NavigableMap<String, Grants> active = new ConcurrentSkipListMap<>();

  private final ResourceListeners listeners = new ResourceListeners(this);
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private volatile boolean closed;

  /** Null during a change, so that nobody is told less than a listener has seen. */
  private volatile @Nullable Answers<Grants[]> snapshots = new Answers<>();

  /** The permission to be active, and the one to be promoted if there is one. */
  record Grants(LeasedActivation start, @Nullable LeasedActivation promotion) {
    /** Returns what still holds; null if nothing does. */
    @Nullable Grants held() {
      if (start.isRevoked()) {
        return null;
      }
      return promotion != null && promotion.isRevoked() ? new Grants(start, null) : this;
    }

    LeasedActivation newest() {
      return promotion == null ? start : promotion;
    }
  }

  /**
   * Creates the list of a node on which nothing is active.
   *
   * @param news called after each change; must have {@link #tell} called on the listeners' thread
   */
  public ActiveResources(Runnable news) {
    this.news = news;
  }

  /** Returns the permission under which a resource is active now: a promotion if there is one. */
  public Optional<Activation> find(String resource) {
    LeasedActivation found = null;
    for (Grants grants : instances(resource).values()) {
      LeasedActivation newest = grants.newest();
      if (newest.isValid() && (found == null || grants.promotion() != null)) {
        found = newest;
      }
    }
    return Optional.ofNullable(found);
  }

  /** Returns whether {@link #find} finds something, without allocating. */
  public boolean isActive(String resource) {
    for (Grants grants : snapshot(resource)) {
      Grants held = grants.held();
      if (held != null && held.newest().isValid()) {
        return true;
      }
    }
    return false;
  }

  /** Returns the instances of a resource that are active now, with what they have published. */
  @SuppressWarnings("ReferenceEquality")
  public OwnInstances locate(String resource, String node) {
    Grants[] all = snapshot(resource);
    return new OwnInstances(resource, node, all, () -> snapshot(resource) == all);
  }

  /** Gives up the promotions of a resource here, or all its instances if none is promoted. */
  public void release(String resource) {
    Role role = find(resource).map(Activation::role).orElse(null);
    instances(resource).values().stream()
        .map(Grants::newest)
        .filter(one -> one.role() == role)
        .forEach(Activation::release);
  }

  /** Returns whether an instance is active; its number is 0 unless it is a numbered one. */
  public boolean has(String resource, int instance) {
    Grants grants = active.get(InstanceName.of(resource, instance));
    if (grants == null && instance == 0) {
      grants = active.get(resource);
    }
    return grants != null && grants.held() != null;
  }

  /** Waits until a resource is active, and returns whether it is. */
  public boolean await(String resource, Duration timeout) throws InterruptedException {
    long until = System.nanoTime() + Durations.atMostTenYears(timeout).toNanos();
    lock.lockInterruptibly();
    try {
      while (find(resource).isEmpty()) {
        long left = until - System.nanoTime();
        if (closed || left <= 0) {
          return false;
        }
        changed.awaitNanos(Math.min(left, LOOK_EVERY_NANOS));
      }
      return true;
    } finally {
      lock.unlock();
    }
  }

  /** Adds a listener. It is told first of what is active already. */
  public void add(String resource, ResourceListener listener) {
    listeners.add(resource, listener);
    news.run();
  }

  /** Ends all waits, because the node is closed. */
  public void close() {
    closed = true;
    signal();
  }

  /** The start of a resource or instance has succeeded. */
  void started(String name, LeasedActivation start) {
    put(name, new Grants(start, null));
  }

  /** The promotion of an instance has succeeded. */
  void promoted(String name, LeasedActivation start, LeasedActivation promotion) {
    put(name, new Grants(start, promotion));
  }

  /** A permission was revoked. */
  void ended(String name) {
    change(() -> active.computeIfPresent(name, (same, grants) -> grants.held()));
    tellSoon(name);
  }

  /** What was revoked meanwhile is put, too, but never shown. */
  private void put(String name, Grants grants) {
    change(() -> active.put(name, grants));
    signal();
    tellSoon(name);
  }

  private synchronized void change(Runnable change) {
    snapshots = null;
    change.run();
    snapshots = new Answers<>();
  }

  /** Returns the same array until the next change. The caller must check what still holds. */
  private Grants[] snapshot(String resource) {
    Answers<Grants[]> answers = snapshots;
    Grants[] kept = answers == null ? null : answers.get(resource);
    if (kept != null) {
      return kept;
    }
    Grants[] found = instances(resource).values().toArray(new Grants[0]);
    return answers == null ? found : answers.keep(resource, found);
  }

  /** Wakes the listeners' thread only if there are any: during a failover, that delays starts. */
  private void tellSoon(String name) {
    if (listeners.changed(name)) {
      news.run();
    }
  }

  private void signal() {
    lock.lock();
    try {
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Returns how many instances of a resource are active, by role. */
  public Map<Role, Integer> count(String resource) {
    Map<Role, Integer> counts = new EnumMap<>(Role.class);
    instances(resource)
        .values()
        .forEach(grants -> counts.merge(grants.newest().role(), 1, Integer::sum));
    return counts;
  }

  /** Returns what holds of a resource or of its numbered instances, by name. */
  Map<String, Grants> instances(String resource) {
    Grants single = active.get(resource);
    if (single != null) {
      Grants held = single.held();
      return held == null ? Map.of() : Map.of(resource, held);
    }
    String first = InstanceName.of(resource, 0);
    String prefix = first.substring(0, first.length() - 1);
    Map<String, Grants> found = new TreeMap<>();
    active
        .subMap(prefix, prefix + Character.MAX_VALUE)
        .forEach((name, grants) -> {
          Grants held = grants.held();
          if (held != null) {
            found.put(name, held);
          }
        });
    return found;
  }

  /**
   * Tells the listeners what has changed since the last call. What has begun and ended in between
   * is left out, so that a listener is never told that something is active which has ended already.
   */
  public void tell() {
    listeners.tell();
  }
}
