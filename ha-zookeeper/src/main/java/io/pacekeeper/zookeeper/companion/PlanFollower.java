package io.pacekeeper.zookeeper.companion;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.lease.DeathCertificate;
import io.pacekeeper.core.lease.DeathReport;
import io.pacekeeper.core.lease.PreparedDeath;
import io.pacekeeper.store.companion.SmallDocuments;
import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.store.json.JsonReader;
import io.pacekeeper.store.json.UnknownFields;
import io.pacekeeper.zookeeper.access.AccessTracker;
import io.pacekeeper.zookeeper.connection.ZnodePaths;
import io.pacekeeper.zookeeper.json.CodeList;
import io.pacekeeper.zookeeper.store.LastReadings;
import io.pacekeeper.zookeeper.store.LeaseMarks;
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

/** Reads the documents of a {@link PreparedDeath} from ZooKeeper whenever they change. */
final class PlanFollower {
  private static final int REHEARSALS = 200;
  private static final Duration LOOK_AGAIN = Duration.ofMinutes(1);

  private final ZnodePaths paths;
  private final Function<Transaction, List<Op>> encoder;
  private final DocumentKey planKey;

  /** The last reading of the lease, which a write needs. */
  private final LastReadings lease = new LastReadings();

  /** The znodes that have not changed since they were read. */
  private final Set<String> current = ConcurrentHashMap.newKeySet();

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
      current.clear();
    } else {
      current.remove(event.getPath());
    }
    changes.release();
  }

  /** Has everything read again, because the connection has come or gone. */
  void wake() {
    lease.distrustAll();
    current.clear();
    changes.release();
  }

  /** Reads what has changed, and waits for the next change. */
  void follow(ZooKeeper zooKeeper) throws InterruptedException {
    try {
      refresh(zooKeeper);
    } catch (KeeperException | RuntimeException e) {
      prepared = prepared.with(planKey, null);
      current.clear();
    }
    if (!changes.tryAcquire(LOOK_AGAIN.toNanos(), TimeUnit.NANOSECONDS)) {
      current.clear();
    }
    changes.drainPermits();
  }

  private void refresh(ZooKeeper zooKeeper) throws KeeperException, InterruptedException {
    for (DocumentKey key : prepared.keys()) {
      boolean isPlan = key.equals(planKey);
      // Without a plan the report reads the lease anyway, so its renewals are not followed.
      if ((isPlan || prepared.plannedFor() != null) && current.add(paths.of(key))) {
        if (isPlan) {
          prepared = prepared.with(key, null); // The heap may not hold two plans.
        }
        prepared = prepared.with(key, read(zooKeeper, key));
      }
    }
    String incarnation = prepared.plannedFor();
    // The JVM has to load and compile this code before a death.
    for (; incarnation != null && rehearsals < REHEARSALS; rehearsals++) {
      isReadyFor(incarnation);
    }
  }

  /** Returns whether the death of an incarnation would be reported with a plan now. */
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
    ObjectNode json = SmallDocuments.parse(bytes);
    if (key.kind() == DocumentKey.Kind.MEMBER) {
      CodeList.takeName(json);
    }
    JsonReader fields = JsonReader.of(json);
    Document document = DocumentFormat.read(key.kind(), fields);
    // What a later version has added must not be lost. The member document is only deleted.
    boolean understood =
        isLease
            ? LeaseMarks.note(lease, key, stat, fields.extras())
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
