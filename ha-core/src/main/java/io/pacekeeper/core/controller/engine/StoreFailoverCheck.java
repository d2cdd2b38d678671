package io.pacekeeper.core.controller.engine;

import com.google.common.collect.Ordering;
import io.pacekeeper.api.internal.StoredText;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.LeaseDocument.State;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.StoreRollback;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the cluster can simply continue after a PostgreSQL replica was promoted. The
 * replica may lack the last commits, which is harmless if no node has acted on them.
 *
 * <p>The check passes when every holder of a lease has confirmed that it has kept its lease and has
 * seen no lost commit. A holder confirms that by rewriting its lease unchanged. Lost commits are
 * recognized by their numbers, because some managed databases hide the positions in the write-ahead
 * log.
 *
 * <p>If the check fails, the cluster treats the promotion like a restore from a backup, and waits
 * for all leases to expire. No lease is extended during the check, so the check's duration counts
 * towards that wait. Each node measures the duration on its own clock, because the server's clock
 * might jump.
 *
 * <p>The check can miss the loss of an administrator's command that no node has seen. It can also
 * fail when the only lost commit was the join of a JVM.
 *
 * <p>See {@code docs/design/restores.md#a-failover-of-postgresql}.
 */
public final class StoreFailoverCheck {
  /** What the node does next. */
  public sealed interface Next {}

  /** It commits this, and looks again. */
  public record Write(Transaction transaction) implements Next {}

  /** It looks again later, for this reason. */
  public record Wait(String reason) implements Next {}

  /** It lets the cluster go on as after an outage. */
  public record Resume() implements Next {}

  /** It records a loss. */
  public record RecordLoss(String reason) implements Next {}

  /** Nodes that come back together are done before the status warns. */
  private static final Duration QUIET = Duration.ofSeconds(2);

  private final String node;
  private final long lastKept;
  private final long lastSeen;
  private final @Nullable String holder;

  /**
   * Creates the check of a node that has reached the new primary.
   *
   * @param lastKept the last commit of the old primary that the new one has
   * @param lastSeen the last commit that any answer has shown to this JVM before
   * @param holder the {@link Effect.LeaseHeld answer} of its controller since then
   */
  public StoreFailoverCheck(String node, long lastKept, long lastSeen, @Nullable String holder) {
    this.node = node;
    this.lastKept = lastKept;
    this.lastSeen = lastSeen;
    this.holder = holder;
  }

  /**
   * Decides from one snapshot.
   *
   * @param documents the term, all leases, and the member document of this node
   * @param waited for how long this node has been on the new primary
   */
  public Next next(Map<DocumentKey, Stored> documents, Duration waited) {
    if (lastSeen > lastKept) {
      return new RecordLoss("it lacks commits that " + node + " has seen");
    } else if (!hasDc(documents)) {
      return new RecordLoss("no node was running as DC");
    }
    SortedMap<String, Stored> silent = new TreeMap<>();
    Duration longest = Duration.ZERO;
    for (Stored stored : documents.values()) {
      if (stored.key().kind() != DocumentKey.Kind.LEASE) {
        continue;
      }
      LeaseDocument lease = stored.as(LeaseDocument.class);
      boolean written = stored.modified() > lastKept;
      if (lease == null || (lease.state() != State.HELD && (written || !lease.state().isOver()))) {
        return new RecordLoss(stored.key().node() + " has lost its lease");
      } else if (lease.state() == State.HELD && !written) {
        silent.put(stored.key().node(), stored);
        Duration validity =
            lease.witnesses().isEmpty() ? lease.length() : lease.witnesses().limit();
        longest = Ordering.natural().max(longest, validity);
      }
    }
    Stored own = silent.get(node);
    if (own != null) {
      return vouch(own);
    } else if (silent.isEmpty()) {
      return new Resume();
    }
    String reason = "has not heard from " + String.join(", ", silent.keySet());
    if (waited.compareTo(longest) >= 0) {
      return new RecordLoss("it " + reason);
    }
    String notice =
        StoredText.AWAITS_OTHERS
            + "%s, so nothing starts, and services stop as in an outage: bring that back, or wait until it counts as a restore"
                .formatted(reason);
    Stored member = documents.get(DocumentKey.member(node));
    return waited.compareTo(QUIET) >= 0
            && member != null
            && member.document() instanceof MemberDocument shown
            && !notice.equals(shown.notice())
        ? new Write(
            Transaction.of(Transaction.write(member.key(), member, shown.withNotice(notice))))
        : new Wait("its new primary " + reason);
  }

  /** Nodes that the new primary does not know can have got work only from this DC. */
  private boolean hasDc(Map<DocumentKey, Stored> documents) {
    Stored stored = documents.get(DocumentKey.TERM);
    if (stored == null
        || stored.modified() > lastKept
        || !(stored.document() instanceof TermDocument term)) {
      return false;
    }
    Stored held = documents.get(DocumentKey.lease(term.node()));
    return held != null
        && held.document() instanceof LeaseDocument lease
        && lease.state() == State.HELD
        && lease.incarnation().equals(term.incarnation());
  }

  /** The write extends no right. To the holder it looks like a renewal whose answer was lost. */
  private Next vouch(Stored own) {
    return own.document() instanceof LeaseDocument lease && lease.incarnation().equals(holder)
        ? new Write(Transaction.of(Transaction.write(own.key(), own, lease)).restingOn(own))
        : new RecordLoss(node + " has not kept its lease meanwhile");
  }

  /** Returns the write that adds this node's wait to the mark of another node, if that is less. */
  public Optional<Transaction> addWait(Map<DocumentKey, Stored> documents, Duration waited) {
    Stored stored = documents.get(DocumentKey.TERM);
    if (stored == null || !(stored.document() instanceof TermDocument term)) {
      return Optional.empty();
    }
    StoreRollback rollback = term.restored();
    return rollback == null || term.hold().isZero() || rollback.waited().compareTo(waited) >= 0
        ? Optional.empty()
        : Optional.of(
            Transaction.of(
                Transaction.write(stored.key(), stored, term.marked(rollback.withWaited(waited)))));
  }
}
