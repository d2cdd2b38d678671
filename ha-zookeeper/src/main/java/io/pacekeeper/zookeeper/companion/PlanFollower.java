package io.pacekeeper.zookeeper.companion;

import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.lease.DeathCertificate;
import io.pacekeeper.core.lease.DeathReport;
import io.pacekeeper.core.lease.PreparedDeath;
import io.pacekeeper.store.companion.SmallDocuments;
import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.store.json.JsonObject;
import io.pacekeeper.store.json.JsonReader;
import io.pacekeeper.store.json.UnknownFields;
import io.pacekeeper.zookeeper.access.AccessTracker;
import io.pacekeeper.zookeeper.connection.ZnodePaths;
import io.pacekeeper.zookeeper.json.CodeList;
import io.pacekeeper.zookeeper.store.LastReadings;
import io.pacekeeper.zookeeper.store.LeaseIdentity;
import io.pacekeeper.zookeeper.store.MultiRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Caches the documents that the companion needs to report its node's death ({@link PreparedDeath}),
 * so that the report needs no read from ZooKeeper. The main document is the failover plan, which
 * says which nodes take over this node's services. Each document is watched, and read again when it
 * changes.
 *
 * <p>As a result, each renewal of the lease costs ZooKeeper two more reads while the node has a
 * plan.
 */
final class PlanFollower {
  private static final int REHEARSALS = 200;
  private static final Duration REFRESH_INTERVAL = Duration.ofMinutes(1);

  private final ZnodePaths paths;
  private final Function<Transaction, List<Op>> encoder;
  private final DocumentKey planKey;

  /**
   * The ZooKeeper metadata of the node's lease, as last read. When the JVM dies, the companion
   * overwrites the lease to end it. With this metadata, that write needs no further read.
   */
  private final LastReadings lease = new LastReadings();

  /**
   * The paths of the znodes that have not changed since they were last read, and so need no new
   * read.
   */
  private final Set<String> upToDate = ConcurrentHashMap.newKeySet();

  private final Semaphore changes = new Semaphore(0);
  private final Watcher watcher = this::changed;
  private volatile PreparedDeath<Op> prepared;
  private int rehearsals;

  PlanFollower(String node, ZnodePaths paths, AccessTracker access) {
    this.paths = paths;
    this.encoder = steps -> new MultiRequest(paths, lease, access.get(), steps).operations();
    this.planKey = DocumentKey.plan(node);
    this.prepared = PreparedDeath.of(node, encoder);
  }

  PreparedDeath<Op> prepared() {
    return prepared;
  }

  private void changed(WatchedEvent event) {
    if (event.getPath() == null) {
      upToDate.clear();
    } else {
      upToDate.remove(event.getPath());
    }
    changes.release();
  }

  /**
   * Wakes the thread that waits in {@link #follow} and makes it read all documents again, because
   * the connection to ZooKeeper was made or lost, and changes may have gone unnoticed.
   */
  void wake() {
    lease.distrustAll();
    upToDate.clear();
    changes.release();
  }

  /**
   * Reads the documents that have changed in ZooKeeper, and then waits up to a minute for the next
   * change.
   */
  void follow(ZooKeeper zooKeeper) throws InterruptedException {
    try {
      refresh(zooKeeper);
    } catch (KeeperException | RuntimeException e) {
      prepared = prepared.with(planKey, null);
      upToDate.clear();
    }
    if (!changes.tryAcquire(REFRESH_INTERVAL.toNanos(), TimeUnit.NANOSECONDS)) {
      upToDate.clear();
    }
    changes.drainPermits();
  }

  private void refresh(ZooKeeper zooKeeper) throws KeeperException, InterruptedException {
    for (DocumentKey key : prepared.keys()) {
      boolean isPlan = key.equals(planKey);
      // Always keep the node's failover plan up to date, but the other documents, such as the
      // lease, only while a plan exists. Without a plan, the report of a death reads them afresh.
      if ((isPlan || prepared.plannedFor() != null) && upToDate.add(paths.of(key))) {
        if (isPlan) {
          // Drop the old failover plan before reading the new plan, because the companion's small
          // heap may not hold both.
          prepared = prepared.with(key, null);
        }
        prepared = prepared.with(key, read(zooKeeper, key));
      }
    }
    String incarnation = prepared.plannedFor();
    // Build the report of a death repeatedly, so that the JVM has loaded and compiled that code
    // before a real death.
    for (; incarnation != null && rehearsals < REHEARSALS; rehearsals++) {
      isReadyFor(incarnation);
    }
  }

  /**
   * Returns whether the node's death could be reported now without a further read, from the
   * failover plan that was read in advance.
   *
   * @param incarnation the id of the node's current stay in the cluster, which the plan must match
   */
  boolean isReadyFor(String incarnation) {
    DeathCertificate certificate = new DeathCertificate(planKey.node(), incarnation);
    return new DeathReport<>(certificate, encoder, 0, 0).begin(prepared, Instant.now())
        instanceof DeathReport.Send;
  }

  private @Nullable Stored read(ZooKeeper zooKeeper, DocumentKey key)
      throws KeeperException, InterruptedException {
    boolean isLease = key.kind() == DocumentKey.Kind.LEASE;
    Stat stat = zooKeeper.exists(paths.of(key), watcher);
    if (stat == null
        || stat.getDataLength() > SmallDocuments.MAX_BYTES
        || stat.getNumChildren() > (isLease ? 1 : 0)) {
      return null;
    }
    byte[] bytes = zooKeeper.getData(paths.of(key), false, stat);
    JsonObject json = SmallDocuments.parse(bytes);
    if (key.kind() == DocumentKey.Kind.MEMBER) {
      CodeList.takeName(json);
    }
    JsonReader fields = JsonReader.of(json);
    Document document = DocumentFormat.read(key.kind(), fields);
    // Do not cache a document with unknown fields, which come from a newer Pacekeeper: the report
    // of a death would write the document back without them. The lease and the member document are
    // safe: the lease's unknown fields are preserved, and the member document is only deleted.
    boolean understood =
        isLease
            ? LeaseIdentity.note(lease, key, stat, fields.extras())
            : key.kind() == DocumentKey.Kind.MEMBER || fields.extras().equals(UnknownFields.NONE);
    return understood
        ? new Stored(
            key,
            stat.getVersion(),
            stat.getMzxid(),
            stat.getEphemeralOwner(),
            stat.getCzxid(),
            document,
            null)
        : null;
  }
}
