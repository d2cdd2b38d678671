package io.pacekeeper.examples.store;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.annotation.Demote;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Promotable;
import io.pacekeeper.api.annotation.Promote;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A list of entries with a copy on each node. The primary sends each write to all replicas that
 * answer within a second, and then confirms the write.
 *
 * <p>So a failover loses the confirmed writes that the promoted replica has missed, because it was
 * down, slow, cut off or unable to write. The replica with the most entries at its last monitor is
 * promoted. A power cut of all hosts also loses the last writes, because no copy is forced to disk.
 */
@HaResource("store")
@Promotable
public class ReplicatedStore {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicatedStore.class);
  private static final int MAX_ENTRIES = 100_000;
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final StorePort port = new StorePort();
  private final HaNode node;
  private final Journal journal;
  private final String address;
  private volatile @Nullable Activation promotion;

  /** The fencing token of the primary whose entries the journal has. */
  private long token;

  ReplicatedStore(HaNode node, Path folder, String address) {
    this.node = node;
    this.journal = new Journal(folder);
    this.address = address;
  }

  @Start
  public synchronized void start(Activation activation) throws IOException {
    journal.load();
    activation.publish("address", address);
    activation.promotionScore(journal.size()); // -1 without a file, so never promoted
  }

  @Promote
  public synchronized void promote(Activation activation) {
    LOG.info("accepts writes, and has {} entries", journal.size());
    promotion = activation;
    token = activation.fencingToken();
    activation.promotionScore(Score.INFINITY); // so no replica displaces the primary
    var _ = activation.timer().schedule(Duration.ZERO, () -> keepReplicasUpToDate(activation));
  }

  @Demote
  public synchronized void demote() {
    promotion = null;
    LOG.info("refuses writes");
  }

  @Monitor(interval = "1s")
  public boolean works(Activation activation) {
    if (promotion == null) {
      activation.promotionScore(journal.size());
    }
    return journal.works();
  }

  /** The lock makes the stop wait for a copy that is being written. */
  @Stop
  public synchronized void stop() {
    promotion = null;
  }

  synchronized List<String> entries() {
    return journal.from(0);
  }

  /** Adds an entry on the primary. If this throws, the entry may still have been stored. */
  synchronized void append(String entry) throws IOException {
    Activation primary = promotion;
    if (primary == null) {
      throw new IOException("this copy is not the primary");
    } else if (!entry.matches(".{1,100}") || journal.size() >= MAX_ENTRIES) {
      throw new IllegalArgumentException(
          "the store takes " + MAX_ENTRIES + " entries, each one line of 1 to 100 characters");
    }
    primary.requireValid();
    journal.append(List.of(entry));
    replicate(journal.size() - 1);
    primary.requireValid(); // Another copy may have been promoted during a long pause.
  }

  /** Takes the primary's entries from an index on. Returns false if this copy needs all entries. */
  synchronized boolean receive(long primary, int from, List<String> entries) throws IOException {
    if (!node.isActive("store") || promotion != null || primary < token) {
      throw new IOException("this copy does not follow the primary with the token " + primary);
    } else if (from == 0) {
      journal.replace(entries);
      token = primary;
    } else if (primary == token && from == journal.size()) {
      journal.append(entries);
    } else {
      return false;
    }
    return true;
  }

  /** A replica that is new or has missed entries catches up, even if nobody writes. */
  private synchronized void keepReplicasUpToDate(Activation primary) {
    if (primary.isValid()) {
      var _ = primary.timer().schedule(SECOND, () -> keepReplicasUpToDate(primary));
      replicate(journal.size());
    }
  }

  private void replicate(int from) {
    for (ActiveInstance replica : node.locateAll("store")) {
      try {
        if (!replica.node().equals(node.name()) && !send(replica, from)) {
          send(replica, 0);
        }
      } catch (IOException e) {
        LOG.debug("{} has missed entries", replica.node(), e);
      }
    }
  }

  private boolean send(ActiveInstance replica, int from) throws IOException {
    String body = String.join("\n", journal.from(from));
    return port.post(replica, "/copy?" + token + "&" + from, body, SECOND);
  }
}
