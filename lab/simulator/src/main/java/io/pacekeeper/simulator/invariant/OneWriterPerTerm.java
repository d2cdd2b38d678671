package io.pacekeeper.simulator.invariant;

import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.PlanDocument;
import io.pacekeeper.core.document.StoreRollback;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.testkit.store.DocumentChange;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Only the current DC gives orders and revokes leases, in transactions that compare the term.
 * Others may copy the orders of its plan when they end the lease that the plan is for. Whoever
 * waits for the lease of the DC or of its own name may revoke a witness of that lease. The
 * candidate that fences the DC ends its lease. Terms only grow, and each belongs to one node.
 */
public final class OneWriterPerTerm implements Invariant {
  private @Nullable TermDocument newest;

  @Override
  public void check(Happening happening, World world) {
    if (!(happening instanceof Happening.Written written)) {
      return;
    }
    String process = written.process();
    Transaction transaction = written.transaction();
    if (process == null || transaction == null) {
      return;
    }
    TermDocument before = newest;
    for (DocumentChange change : written.changes()) {
      if (change.key().kind() == Kind.TERM) {
        requireLarger(change.after(), process);
      }
      if (isTheDcsToWrite(change, world.nodeOf(process))
          && !isCopied(change, written, before)
          && !isEndedByRollback(change, written)) {
        requireDc(change, process, transaction, world);
      }
    }
  }

  private static boolean isTheDcsToWrite(DocumentChange change, String writersNode) {
    if (change.key().kind() == Kind.ORDERS) {
      return true;
    }
    Stored after = change.after();
    LeaseDocument lease = after == null ? null : after.as(LeaseDocument.class);
    return lease != null && !change.key().node().equals(writersNode);
  }

  /**
   * Returns whether a node ends this lease or these orders because it has seen the store go back.
   */
  static boolean isEndedByRollback(DocumentChange change, Happening.Written written) {
    boolean ended =
        document(change.before()) instanceof LeaseDocument lease
            ? document(change.after()) instanceof LeaseDocument after && isEnded(lease, after)
            : document(change.after()) instanceof OrdersDocument orders
                && orders.sync()
                && orders.actions().isEmpty();
    return ended
        && written.changes().stream()
            .anyMatch(other ->
                document(other.after()) instanceof TermDocument term && !term.hold().isZero());
  }

  /** Its length may be what is left of it. */
  private static boolean isEnded(LeaseDocument before, LeaseDocument after) {
    return before.state().isOver()
        ? before.equals(after)
        : after.state() == LeaseDocument.State.ENDING
            && after.incarnation().equals(before.incarnation())
            && after.witnesses().equals(before.witnesses());
  }

  private static boolean isCopied(
      DocumentChange orders, Happening.Written written, @Nullable TermDocument term) {
    for (DocumentChange change : written.changes()) {
      if (document(change.before()) instanceof PlanDocument plan
          && plan.term().isSameTerm(term)
          && document(orders.after()) instanceof OrdersDocument copy
          && copy.equals(plan.orders().get(orders.key().node()))) {
        return written.changes().stream()
            .anyMatch(other ->
                document(other.after()) instanceof LeaseDocument lease
                    && lease.state().isOver()
                    && lease.incarnation().equals(plan.incarnation()));
      }
    }
    return false;
  }

  private static @Nullable Document document(@Nullable Stored stored) {
    return stored == null ? null : stored.document();
  }

  private void requireLarger(@Nullable Stored stored, String process) {
    TermDocument term = stored == null ? null : stored.as(TermDocument.class);
    TermDocument before = newest;
    if (term == null
        || (before != null
            && !withoutWait(term).isSameTerm(withoutWait(before))
            && term.term() <= before.term())) {
      throw new InvariantViolation(
          OneWriterPerTerm.class, process + " writes " + term + " after " + before);
    }
    newest = term;
  }

  /** Any node may note how much of a hold has passed. */
  private static TermDocument withoutWait(TermDocument term) {
    StoreRollback rollback = term.restored();
    return rollback == null || term.hold().isZero()
        ? term
        : term.marked(rollback.withWaited(Duration.ZERO));
  }

  private static void requireDc(
      DocumentChange change, String process, Transaction transaction, World world) {
    Stored stored = world.stored(DocumentKey.TERM);
    TermDocument term = stored == null ? null : stored.as(TermDocument.class);
    boolean entitled =
        term != null
            && (world.processOf(term.incarnation()).equals(process)
                || revokesWitnessOf(term.node(), change, world)
                || isFencedDc(term, change));
    if (!entitled && !revokesWitnessOf(world.nodeOf(process), change, world)) {
      throw new InvariantViolation(
          OneWriterPerTerm.class, process + " writes " + change.key() + " while the DC is " + term);
    }
    if (transaction.steps().stream().noneMatch(step -> step.key().kind() == Kind.TERM)) {
      throw new InvariantViolation(
          OneWriterPerTerm.class,
          process + " writes " + change.key() + " without comparing the term");
    }
  }

  private static boolean isFencedDc(TermDocument term, DocumentChange change) {
    return document(change.after()) instanceof LeaseDocument lease
        && lease.state() == LeaseDocument.State.DEAD
        && lease.incarnation().equals(term.incarnation());
  }

  private static boolean revokesWitnessOf(String node, DocumentChange change, World world) {
    return document(change.after()) instanceof LeaseDocument witness
        && witness.state() == LeaseDocument.State.REVOKED
        && document(world.stored(DocumentKey.lease(node))) instanceof LeaseDocument awaited
        && awaited.witnesses().listed().containsValue(witness.incarnation());
  }
}
