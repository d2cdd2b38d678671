package io.pacekeeper.zookeeper.companion;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.PlanDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.lease.DeathCertificate;
import io.pacekeeper.zookeeper.access.AccessTracker;
import io.pacekeeper.zookeeper.connection.ZnodePaths;
import io.pacekeeper.zookeeper.json.CodeList;
import io.pacekeeper.zookeeper.json.DocumentFormat;
import io.pacekeeper.zookeeper.json.JsonReader;
import io.pacekeeper.zookeeper.json.UnknownFields;
import io.pacekeeper.zookeeper.store.LastReadings;
import io.pacekeeper.zookeeper.store.MultiRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the succession plan of a companion's node ready to be sent, so that a death needs no
 * reading. What it knows may be outdated; the transaction then fails, because it compares every
 * version.
 */
final class PlanFollower {
  /** A larger document might not fit into the companion's heap, which would end it. */
  private static final int MOST_BYTES = 400_000;

  private static final int MOST_TOKENS = 30_000;
  private static final int DEEPEST = 16;
  private static final int REHEARSALS = 200;
  private static final Duration LOOK_AGAIN = Duration.ofMinutes(1);

  private final ZnodePaths paths;
  private final AccessTracker access;
  private final DocumentKey planKey;
  private final List<DocumentKey> evidenceKeys;
  private final Map<DocumentKey, Stored> documents = new ConcurrentHashMap<>();

  /** The znodes that have not changed since they were read. */
  private final Set<String> current = ConcurrentHashMap.newKeySet();

  private final Semaphore changes = new Semaphore(0);
  private final Watcher watcher = this::changed;
  private volatile @Nullable Ready ready;
  private int rehearsals;

  private record Ready(PlanDocument plan, List<Op> operations) {}

  PlanFollower(String node, ZnodePaths paths, AccessTracker access) {
    this.paths = paths;
    this.access = access;
    this.planKey = DocumentKey.plan(node);
    this.evidenceKeys = new DeathCertificate(node, "").keys();
  }

  private void changed(WatchedEvent event) {
    if (event.getPath() == null) {
      current.clear();
    } else {
      current.remove(event.getPath());
    }
    changes.release();
  }

  /** Reads what has changed, and waits for the next change. */
  void follow(ZooKeeper zooKeeper) throws InterruptedException {
    changes.drainPermits();
    try {
      refresh(zooKeeper);
    } catch (KeeperException | RuntimeException e) {
      ready = null;
      current.clear();
    }
    if (!changes.tryAcquire(LOOK_AGAIN.toNanos(), TimeUnit.NANOSECONDS)) {
      current.clear();
    }
  }

  private void refresh(ZooKeeper zooKeeper) throws KeeperException, InterruptedException {
    if (current.add(paths.of(planKey))) {
      ready = null;
      Stored stored = read(zooKeeper, planKey);
      if (stored != null && stored.document() instanceof PlanDocument plan && !plan.isUsed()) {
        ready = new Ready(plan, operations(new Transaction(plan.steps(stored))));
      }
    }
    for (DocumentKey key : evidenceKeys) {
      if (ready != null && current.add(paths.of(key))) {
        Stored stored = read(zooKeeper, key);
        documents.compute(key, (same, old) -> stored);
      }
    }
    Ready known = ready;
    // The JVM has to load and compile this code before a death.
    for (; known != null && rehearsals < REHEARSALS; rehearsals++) {
      operations(new DeathCertificate(planKey.node(), known.plan().incarnation()));
    }
  }

  private @Nullable Stored read(ZooKeeper zooKeeper, DocumentKey key)
      throws KeeperException, InterruptedException {
    Stat stat = zooKeeper.exists(paths.of(key), watcher);
    if (stat == null || stat.getDataLength() > MOST_BYTES || stat.getNumChildren() > 0) {
      return null;
    }
    byte[] bytes = zooKeeper.getData(paths.of(key), false, stat);
    DocumentFormat.requireWithin(bytes, DEEPEST, MOST_TOKENS);
    ObjectNode json = DocumentFormat.parse(bytes);
    if (key.kind() == DocumentKey.Kind.MEMBER) {
      CodeList.takeName(json);
    }
    JsonReader fields = JsonReader.of(json);
    Document document = DocumentFormat.read(key.kind(), fields);
    // What a later version has added must not be lost. The member document is only deleted.
    boolean understood =
        key.kind() == DocumentKey.Kind.MEMBER || fields.extras().equals(UnknownFields.NONE);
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

  /**
   * Returns the transaction that confirms a death and uses the plan; nothing if there is no plan
   * for it.
   */
  List<Op> operations(DeathCertificate certificate) {
    Ready known = ready;
    Stored member = documents.get(evidenceKeys.get(2));
    Instant now = Instant.now();
    Transaction evidence =
        certificate.write(
            documents.get(evidenceKeys.get(0)), documents.get(evidenceKeys.get(1)), member, now);
    if (known == null || evidence == null || !certificate.allows(known.plan(), evidence, now)) {
      return List.of();
    }
    List<Op> all = new ArrayList<>(known.operations());
    all.addAll(operations(evidence));
    return all;
  }

  private List<Op> operations(Transaction transaction) {
    return new MultiRequest(paths, new LastReadings(), access.get(), transaction).operations();
  }
}
