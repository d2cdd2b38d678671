package io.pacekeeper.store;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.internal.StoreUnreachableException;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Effect.Interest;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.LeaseTimes;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.core.status.Freshness;
import io.pacekeeper.core.status.StoreClock;
import io.pacekeeper.runtime.Clock;
import io.pacekeeper.runtime.ClusterLayer;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Follows a cluster on a connection of its own. It reads all documents once, and then only those
 * that change. It does not read a lease that is renewed on time. Thread-safe.
 */
public final class ClusterFollower implements AutoCloseable {
  private static final Interest EVERYTHING = new Interest("", true);

  /** How long to wait after a change, so that related changes are shown together. */
  private static final Duration SETTLING = Duration.ofMillis(30);

  /** How often everything is read again, in case a notification was missed. */
  private static final Duration RESYNC = Duration.ofMinutes(10);

  private static final Duration PATIENCE = Duration.ofSeconds(3);
  private static final Duration RETRY = Duration.ofSeconds(1);
  private static final Duration MAX_LOOK = Duration.ofSeconds(1);

  private final String store;
  private final Duration timeout;
  private final ClusterLayer layer;
  private final Clock clock = Clock.system();
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition news = lock.newCondition();
  private volatile @Nullable Instant nextWarning;
  private volatile Interest followed = EVERYTHING;

  // All below are guarded by the lock.
  private final SortedMap<DocumentKey, Stored> documents = new TreeMap<>();
  private final LeaseRenewals renewals = new LeaseRenewals();

  /** What has changed since the full read that is under way was sent. */
  private final Set<DocumentKey> touched = new HashSet<>();

  /** What an earlier connection has read. The store may have gone back since. */
  private Set<DocumentKey> outdated = new HashSet<>();

  /** Since when it has heard nothing although it has asked, or null. */
  private @Nullable Long askedNanos;

  private boolean connected;
  private boolean reading;
  private boolean complete;
  private boolean changed;
  private long request;
  private long readAtNanos = System.nanoTime();
  private @Nullable Problem problem;
  private @Nullable String thrown;
  private Map<String, Freshness> freshness = Map.of();
  private StoreClock storeClock = new StoreClock();

  /**
   * Starts to follow a cluster.
   *
   * @param store the store's name for messages
   * @param timeout how long connecting may take
   * @param layers creates the connection from a filter. The connection must call the filter for
   *     each write that it is notified of, and may skip the read if the filter returns false
   */
  public ClusterFollower(
      String store, Duration timeout, Function<Predicate<DocumentKey>, ClusterLayer> layers) {
    this.store = store;
    this.timeout = timeout;
    this.layer = layers.apply(this::isToBeRead);
    layer.start(this::take);
    layer.execute(new Effect.Watch(EVERYTHING));
  }

  /**
   * Waits until the cluster has changed, and returns it.
   *
   * @throws HaException if the cluster cannot be read, once for each cause. The follower keeps
   *     trying, so call this again
   */
  public ClusterView next() throws InterruptedException {
    List<Stored> seen;
    LeaseTimes times;
    lock.lockInterruptibly();
    try {
      awaitNews(SETTLING);
      seen = List.copyOf(documents.values());
      times = renewals.times(clock.now());
    } finally {
      lock.unlock();
    }
    ClusterView view = ClusterView.of(layer.stack(), seen, times, clock.now().wall());
    nextWarning = view.nextWarning();
    return view;
  }

  /** The documents at one moment, and how fresh the lease of each node was then. */
  record Seen(List<Stored> documents, Map<String, Freshness> leases) {}

  /** Waits and throws as {@link #next} does, but returns at the first change, without a status. */
  Seen nextDocuments() throws InterruptedException {
    lock.lockInterruptibly();
    try {
      awaitNews(Duration.ZERO);
      return new Seen(List.copyOf(documents.values()), freshness);
    } finally {
      lock.unlock();
    }
  }

  Duration timeout() {
    return timeout;
  }

  /** From now on, reads no changes of other documents than these and the leases. */
  void followOnly(Interest interest) {
    followed = interest;
  }

  private void awaitNews(Duration settling) throws InterruptedException {
    long began = System.nanoTime();
    long now = began;
    lookAt(now);
    while (!complete || !changed) {
      throwNewProblem(now - began);
      news.awaitNanos(Math.min(nanosUntilDue(now), MAX_LOOK.toNanos()));
      now = System.nanoTime();
      lookAt(now);
    }
    settle(settling);
    changed = false;
    thrown = null;
    problem = null;
  }

  /** Why the cluster cannot be read. */
  private record Problem(String reason, boolean unreachable) {}

  /** Throws if the cluster cannot be read, once for each reason. */
  private void throwNewProblem(long waitedNanos) {
    Problem found = problem;
    if (found == null && !connected && waitedNanos - timeout.toNanos() >= 0) {
      found = new Problem(store + " cannot be reached", true);
    }
    if (found != null && !found.reason().equals(thrown)) {
      thrown = found.reason();
      throw StoreUnreachableException.orRefusal(found.unreachable(), found.reason());
    }
  }

  /** Runs the checks and reads that are due. */
  private void lookAt(long now) {
    for (String node : renewals.fallenSilent(now)) {
      askedNanos = askedNanos == null ? Long.valueOf(now) : askedNanos;
      refresh(DocumentKey.lease(node));
    }
    if (isUnanswered(now) && problem == null) {
      problem = new Problem(store + " does not answer", true);
    }
    Map<String, Freshness> before = freshness;
    freshness = renewals.freshness();
    changed |= !freshness.equals(before);
    Instant due = nextWarning;
    changed |= due != null && !clock.now().wall().isBefore(due);
    if (connected && now - readAtNanos >= 0) {
      readAll();
    }
  }

  private boolean isUnanswered(long now) {
    Long asked = askedNanos;
    return asked != null && now - asked > PATIENCE.toNanos();
  }

  private long nanosUntilDue(long now) {
    long next = Math.min(renewals.nextNanos(now), RESYNC.toNanos());
    return connected ? Math.max(1, Math.min(next, readAtNanos - now)) : next;
  }

  private void settle(Duration time) throws InterruptedException {
    long left = time.toNanos();
    while (left > 0) {
      left = news.awaitNanos(left);
    }
  }

  private void readAll() {
    readAtNanos = System.nanoTime() + RESYNC.toNanos();
    touched.clear();
    reading = true;
    layer.execute(new Effect.Read(++request, EVERYTHING));
  }

  private void touch(DocumentKey key) {
    if (reading) {
      touched.add(key);
    }
  }

  private void refresh(DocumentKey key) {
    layer.execute(new Effect.Refresh(Set.of(key)));
  }

  /** Returns whether a changed document must be read. Runs on the layer's thread. */
  private boolean isToBeRead(DocumentKey key) {
    if (key.kind() == Kind.MEMBER || key.kind() == Kind.FENCING) {
      // A transaction that ends a lease often changes these documents too.
      refresh(DocumentKey.lease(key.node()));
    }
    if (key.kind() != Kind.LEASE) {
      return followed.includes(key);
    }
    lock.lock();
    try {
      long now = System.nanoTime();
      return renewals.written(key.node(), now)
          || (hasPeerPort(key.node()) && renewals.isOld(key.node(), now));
    } finally {
      lock.unlock();
    }
  }

  private boolean hasPeerPort(String node) {
    Stored stored = documents.get(DocumentKey.member(node));
    return stored != null
        && stored.document() instanceof MemberDocument member
        && member.peer() != null;
  }

  /** Runs on the layer's thread. */
  private void take(Input.FromLayer input) {
    lock.lock();
    try {
      changed |= isUnanswered(System.nanoTime());
      askedNanos = null;
      if (input instanceof Input.Connected) {
        connected = true;
        outdated = new HashSet<>(documents.keySet());
        renewals.clear();
        storeClock = new StoreClock();
        readAll();
      } else if (input instanceof Input.Disconnected) {
        connected = false;
        complete = false;
        problem = new Problem("the connection to " + store + " was lost", true);
      } else if (input instanceof Input.NotAdmitted refusal) {
        problem = new Problem(refusal.reason(), false);
      } else if (input instanceof Input.Changed read) {
        touch(read.stored().key());
        put(read.stored());
      } else if (input instanceof Input.Removed removed) {
        touch(removed.key());
        changed |= documents.remove(removed.key()) != null;
        forgetBeat(removed.key());
      } else if (input instanceof Input.ReadDone done && done.request() == request) {
        readDone(done);
      } else if (input instanceof Input.ReadFailed failed && failed.request() == request) {
        problem = new Problem(failed.reason(), failed.unreachable());
        reading = false;
        readAtNanos = System.nanoTime() + RETRY.toNanos();
      }
      news.signalAll();
    } finally {
      lock.unlock();
    }
  }

  private void put(Stored stored) {
    Stored before = documents.get(stored.key());
    if (!outdated.remove(stored.key()) && before != null && before.modified() > stored.modified()) {
      return;
    }
    documents.put(stored.key(), stored);
    boolean same =
        before != null
            && before.owner() == stored.owner()
            && Objects.equals(before.document(), stored.document())
            && Objects.equals(before.problem(), stored.problem());
    changed |= !same;
    if (stored.key().kind() == Kind.LEASE) {
      renewals.read(stored.key().node(), stored.as(LeaseDocument.class), System.nanoTime());
    }
  }

  /**
   * Applies a full read. Documents that changed during it are read again: they may be newer, or
   * gone.
   */
  private void readDone(Input.ReadDone done) {
    Set<DocumentKey> present = new HashSet<>();
    for (Stored stored : done.documents()) {
      present.add(stored.key());
      put(stored);
    }
    List<DocumentKey> gone =
        documents.keySet().stream()
            .filter(key -> !present.contains(key) && !touched.contains(key))
            .toList();
    documents.keySet().removeAll(gone);
    gone.forEach(this::forgetBeat);
    Set<DocumentKey> again = new HashSet<>(touched);
    touched.clear();
    reading = false;
    changed |= !complete || !gone.isEmpty() || thrown != null;
    Moment now = clock.now();
    LeaseTimes times = storeClock.complete(done.leaseTimes(), done.documents(), now);
    if (times == null) {
      readAtNanos = now.nanos() + StoreClock.PAUSE.toNanos();
    } else {
      storeClock = new StoreClock();
      // After the first read, notifications tell of each write, and may be newer.
      if (!complete) {
        renewals.setTimes(times, now.nanos());
      }
      complete = true;
    }
    problem = null;
    if (!again.isEmpty()) {
      layer.execute(new Effect.Refresh(again));
    }
  }

  private void forgetBeat(DocumentKey key) {
    if (key.kind() == Kind.LEASE) {
      renewals.read(key.node(), null, System.nanoTime());
    }
  }

  /** Ends the connection. */
  @Override
  public void close() {
    layer.close();
  }
}
