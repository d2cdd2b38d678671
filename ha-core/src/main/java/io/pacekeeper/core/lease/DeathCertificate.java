package io.pacekeeper.core.lease;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.FencingDocument.Confirmation;
import io.pacekeeper.core.document.FencingDocument.Means;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.LeaseDocument.Host;
import io.pacekeeper.core.document.LeaseDocument.State;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes that an incarnation is dead, for a companion that has seen its process end. One
 * transaction marks the lease as dead, adds the confirmation and deletes the member document.
 * Documents of other incarnations stay as they are.
 */
public final class DeathCertificate {
  /** How many characters of the reason for a halt are sure to be stored. */
  public static final int MAX_REASON = 300;

  /** Leaves room for the resources that a halt was for, and for where their threads were. */
  private static final int MAX_DETAIL = 800;

  private final String node;
  private final String incarnation;
  private final Host host;
  private final String detail;
  private final String by;

  /** Creates a certificate for an incarnation whose process has ended. */
  public DeathCertificate(String node, String incarnation) {
    this(node, incarnation, Host.UNKNOWN);
  }

  /** Creates one that also says what became of the resources that outlive the process. */
  public DeathCertificate(String node, String incarnation, Host host) {
    this(node, incarnation, host, "");
  }

  /**
   * Creates one that also says how the process has ended.
   *
   * @param how who has halted or killed it, and why; empty if the companion does not know
   */
  public DeathCertificate(String node, String incarnation, Host host, String how) {
    this(node, incarnation, host, how, "the companion of " + node);
  }

  /** Returns the certificate that the next JVM on the same machine writes. */
  public static DeathCertificate ofSuccessor(String node, String incarnation) {
    return new DeathCertificate(node, incarnation, Host.UNKNOWN, "", Confirmation.SUCCESSOR);
  }

  private DeathCertificate(String node, String incarnation, Host host, String how, String by) {
    this.by = by;
    this.detail = how.substring(0, Math.min(how.length(), MAX_DETAIL));
    this.host = host;
    this.node = node;
    this.incarnation = incarnation;
  }

  String incarnation() {
    return incarnation;
  }

  /**
   * Returns the documents that have to be read first: lease, fencing history and member document.
   */
  public List<DocumentKey> keys() {
    return keys(node);
  }

  static List<DocumentKey> keys(String node) {
    return List.of(DocumentKey.lease(node), DocumentKey.fencing(node), DocumentKey.member(node));
  }

  /** Returns the transaction that follows from these documents, or null if none is needed. */
  @Nullable Transaction write(Map<DocumentKey, Stored> read, Instant now) {
    return write(
        read.get(DocumentKey.lease(node)),
        read.get(DocumentKey.fencing(node)),
        read.get(DocumentKey.member(node)),
        now);
  }

  /**
   * Returns the transaction to write, or null if there is nothing to write. Each step compares what
   * was read.
   *
   * @param lease the node's lease as it reads now, or null if there is none
   * @param fencing the same of its fencing
   * @param member the same of its member node
   * @param now the time
   */
  public @Nullable Transaction write(
      @Nullable Stored lease, @Nullable Stored fencing, @Nullable Stored member, Instant now) {
    LeaseDocument read = lease == null ? null : lease.as(LeaseDocument.class);
    LeaseDocument own = read != null && read.incarnation().equals(incarnation) ? read : null;
    if (own != null && own.state() == State.RELEASED) {
      return null; // It has left in order, so the end of its process is not a death.
    }
    boolean known = isKnown(fencing);
    boolean ends = own != null && own.host() != Host.OFF && !own.equals(own.dead(host));
    MemberDocument shown = member == null ? null : member.as(MemberDocument.class);
    boolean isShown = shown != null && shown.incarnation().equals(incarnation);
    // Evidence would bring back a document of a node that the cluster has forgotten. A successor
    // writes it for such a node only if it is about to bring back that name anyway.
    boolean forgotten =
        !by.equals(Confirmation.SUCCESSOR)
            && fencing == null
            && !isShown
            && (lease == null || (read != null && read.state().isOver()));
    if ((known || forgotten) && !ends) {
      return null;
    }
    List<Transaction.Step> steps = new ArrayList<>();
    if (lease != null && own != null && ends) {
      steps.add(new Transaction.Set(lease.key(), lease.version(), own.dead(host)));
    } else if (lease != null) {
      steps.add(new Transaction.Check(lease.key(), lease.version()));
    }
    if (!known) {
      steps.add(evidence(fencing, now));
    }
    if (member != null && isShown) {
      steps.add(new Transaction.Delete(member.key(), member.version()));
    }
    return new Transaction(steps).restingOn(lease);
  }

  /** Returns whether a transaction of {@link #write} ends the lease. */
  static boolean endsLease(Transaction evidence) {
    return evidence.steps().stream()
        .anyMatch(
            step -> step instanceof Transaction.Set set && set.document() instanceof LeaseDocument);
  }

  private boolean isKnown(@Nullable Stored fencing) {
    FencingDocument read = fencing == null ? null : fencing.as(FencingDocument.class);
    return read != null
        && read.confirmations().stream()
            .anyMatch(
                one -> one.incarnation().equals(incarnation) && one.means() == Means.COMPANION);
  }

  private Transaction.Step evidence(@Nullable Stored fencing, Instant now) {
    FencingDocument read = fencing == null ? null : fencing.as(FencingDocument.class);
    FencingDocument next =
        (read == null ? FencingDocument.EMPTY : read)
            .with(new Confirmation(incarnation, Means.COMPANION, by, now, detail));
    return fencing == null
        ? new Transaction.Create(DocumentKey.fencing(node), next)
        : new Transaction.Set(fencing.key(), fencing.version(), next);
  }
}
