package io.pacekeeper.cli.fence;

import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.shared.DisplayText;
import io.pacekeeper.core.admin.ClusterLookup;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.FencingDocument.Confirmation;
import io.pacekeeper.core.document.FencingDocument.Means;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ReportDocument.Spared;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.ClusterClient.WriteResult;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Confirms on an administrator's word that a node is dead. A node that renews its lease is alive,
 * so the lease is observed for two renewal periods, and the confirmation is stored only if it has
 * not changed.
 */
public final class ManualConfirmation {
  /** Extra time for a slow server or disk, on top of the renewal periods. */
  private static final Duration GRACE = Duration.ofMillis(500);

  private final ClusterClient client;
  private final String node;

  /** Who is dead, in words and as an incarnation. */
  public record Confirmed(String who, String incarnation) {}

  public ManualConfirmation(ClusterClient client, String node) {
    this.client = client;
    this.node = node;
  }

  /** Returns how long the lease must be observed before the death can be confirmed. */
  public Duration watchFor() {
    return held(client.documents()).document(LeaseDocument.class).length().dividedBy(4).plus(GRACE);
  }

  /**
   * Confirms the node dead.
   *
   * @param by the author of the confirmation
   * @return what was confirmed
   * @throws HaException if the node is unknown, has nothing to confirm, or is alive
   */
  public Confirmed confirm(String by) throws InterruptedException {
    Held seen = held(client.documents());
    Semaphore changes = new Semaphore(0);
    client.watch(changes::release);
    long until = System.nanoTime() + watchFor().toNanos();
    for (long left = watchFor().toNanos(); left > 0; left = until - System.nanoTime()) {
      changes.tryAcquire(left, TimeUnit.NANOSECONDS);
      changes.drainPermits();
      if (hasMoved(seen)) {
        return confirmEarlierJvms(by);
      }
    }
    LeaseDocument lease = seen.document(LeaseDocument.class);
    List<Stored> documents = client.documents();
    List<Transaction.Step> steps = new ArrayList<>();
    steps.add(
        new Transaction.Set(
            seen.stored().key(), seen.stored().version(), lease.dead(LeaseDocument.Host.OFF)));
    steps.add(confirmation(documents, lease.incarnation(), by));
    Stored member = find(documents, DocumentKey.member(node));
    MemberDocument shown = member == null ? null : member.as(MemberDocument.class);
    if (member != null && shown != null && shown.incarnation().equals(lease.incarnation())) {
      steps.add(new Transaction.Delete(member.key(), member.version()));
    }
    write(new Transaction(steps).restingOn(seen.stored()));
    return new Confirmed(node, lease.incarnation());
  }

  /** Of a node that lives, only the JVMs that were lost before it can be confirmed dead. */
  private Confirmed confirmEarlierJvms(String by) {
    List<Stored> documents = client.documents();
    Stored stored = find(documents, DocumentKey.report(node));
    ReportDocument report = stored == null ? null : stored.as(ReportDocument.class);
    Spared spared = spared(documents);
    if (spared == null || report == null || !spared.equals(report.spared())) {
      throw new HaException(
          "nothing was confirmed: "
              + node
              + " is alive and has just renewed its lease; stop it first");
    }
    write(new Transaction(List.of(confirmation(documents, spared.incarnation(), by))));
    return new Confirmed("an earlier JVM of " + node, spared.incarnation());
  }

  private @Nullable Spared spared(List<Stored> documents) {
    return ClusterView.of(documents, Instant.now()).sparedOn(node);
  }

  private void write(Transaction transaction) {
    if (client.write(transaction) != WriteResult.WRITTEN) {
      throw new HaException(
          "nothing was confirmed: the data of "
              + node
              + " has just changed; check the node and try again");
    }
  }

  private Transaction.Step confirmation(List<Stored> documents, String incarnation, String by) {
    DocumentKey key = DocumentKey.fencing(node);
    Stored stored = find(documents, key);
    FencingDocument known = stored == null ? null : stored.as(FencingDocument.class);
    if (stored != null && known == null) {
      throw new HaException(
          key.path()
              + " cannot be read, so nothing was confirmed; delete it, with the history in it");
    }
    FencingDocument next =
        (known == null ? FencingDocument.EMPTY : known)
            .with(new Confirmation(incarnation, Means.HAND, by, Instant.now()));
    return Transaction.write(key, stored, next);
  }

  private boolean hasMoved(Held seen) {
    Stored now = find(client.documents(), DocumentKey.lease(node));
    return now == null
        || now.version() != seen.stored().version()
        || now.created() != seen.stored().created();
  }

  /** The readable lease of a node that is not yet known to be dead. */
  private record Held(Stored stored) {
    <D extends io.pacekeeper.core.document.Document> D document(Class<D> type) {
      D document = stored.as(type);
      if (document == null) {
        throw new IllegalStateException(stored.key().path() + " is no longer readable");
      }
      return document;
    }
  }

  private Held held(List<Stored> documents) {
    Stored stored = find(documents, DocumentKey.lease(node));
    LeaseDocument lease = stored == null ? null : stored.as(LeaseDocument.class);
    ClusterLookup.requireNode(documents, node);
    if (stored == null || lease == null) {
      throw new HaException(
          "the lease of "
              + node
              + " cannot be read, so there is no incarnation to confirm; the cluster waits max-lease"
              + " plus 10% for it to end");
    }
    NodeState state = ClusterView.of(documents, Instant.now()).cib().nodes().get(node);
    boolean unclean = state != null && state.membership() == NodeState.Membership.UNCLEAN;
    if (lease.state().isOver() && !unclean && spared(documents) == null) {
      throw new HaException(
          "nothing to confirm: the lease of " + node + " is " + DisplayText.word(lease.state()));
    }
    return new Held(stored);
  }

  /** Returns the document with this key, or null if there is none. */
  static @Nullable Stored find(List<Stored> documents, DocumentKey key) {
    return documents.stream().filter(stored -> stored.key().equals(key)).findFirst().orElse(null);
  }
}
