package io.pacekeeper.core.document;

import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.api.fencing.FencingResult;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The fencing history of a node: the open request, failed attempts, and confirmed deaths, by
 * incarnation. Every writer updates the document by compare-and-set. The lists are bounded, and
 * have their newest entry last.
 *
 * @param request the open request, or null
 * @param attempts the failed attempts, at most {@link #LIMIT} of them
 * @param confirmations the confirmed deaths, at most {@link #LIMIT} of them
 * @param leaseAge how long other nodes have waited for this node's lease to expire, or null. Stored
 *     only if the node is lost together with its witnesses, which makes the wait long
 * @param switching the mark that says that a device may be switching the node's host, or null
 * @param sparedLease the store's transaction that had last written the lease when an administrator
 *     withdrew the request, or 0. While the lease stays unchanged, the cluster does not request the
 *     fencing again, provided that the end of the lease frees the node's resources
 */
public record FencingDocument(
    @Nullable Request request,
    List<Attempt> attempts,
    List<Confirmation> confirmations,
    @Nullable LeaseAge leaseAge,
    @Nullable SwitchMark switching,
    long sparedLease)
    implements Document {
  /** How many failed attempts, and how many confirmations, the document keeps. */
  public static final int LIMIT = 20;

  /** The document of a node that has no fencing history. */
  public static final FencingDocument EMPTY = new FencingDocument(List.of());

  /** What has to be confirmed dead. */
  public enum Scope {
    /** The node's JVM. Its death is enough for resources that end with the JVM. */
    PROCESS,
    /**
     * The node's host. Its death is needed for resources that outlive the JVM, such as an IP
     * address.
     */
    HOST
  }

  /** How an incarnation was confirmed dead. */
  public enum Means {
    /** The node's companion saw that the JVM's process had ended. */
    COMPANION(Scope.PROCESS),
    /**
     * The node's lease expired and was revoked. The JVM may still be alive, and the run of a job
     * may go on for its {@link Grace}.
     */
    LEASE(Scope.PROCESS),
    /** A fencing device switched the node's host off. */
    DEVICE(Scope.HOST),
    /** An administrator confirmed the death, with {@code pk fence confirm}. */
    HAND(Scope.HOST);

    private final Scope reaches;

    Means(Scope reaches) {
      this.reaches = reaches;
    }

    /**
     * Returns whether this evidence proves a death in the given scope. Evidence for the host covers
     * the process, too.
     */
    public boolean confirms(Scope scope) {
      return scope.compareTo(reaches) <= 0;
    }
  }

  /**
   * A request to fence a node. A node has at most one request; a later request is merged into the
   * open request.
   *
   * @param incarnation the incarnation that is to be confirmed dead
   * @param scope what has to be confirmed dead
   * @param action what is done to the node's host: {@code OFF} or {@code REBOOT}
   * @param reason why the node is to be fenced, for people
   * @param by who asked first: a node, or an administrator
   * @param at when the request was made, by the requester's wall clock
   * @param term the term of the DC that carries the request out; 0 while no DC does, or while the
   *     DC waits between calls. A DC calls a device only after reading its own term here.
   * @param candidate the node that carries the request out because the DC itself is to be fenced,
   *     or null
   */
  public record Request(
      String incarnation,
      Scope scope,
      FencingAction action,
      String reason,
      String by,
      Instant at,
      long term,
      @Nullable String candidate) {
    public Request {
      if (!action.isolates()) {
        throw new IllegalArgumentException(
            "a node is fenced by off or reboot, not by " + action.name().toLowerCase(Locale.ROOT));
      }
    }

    /** Creates a request that no candidate carries out. */
    public Request(
        String incarnation,
        Scope scope,
        FencingAction action,
        String reason,
        String by,
        Instant at,
        long term) {
      this(incarnation, scope, action, reason, by, at, term, null);
    }

    /** Returns a copy with this scope, carried out by the DC of this term. */
    public Request of(Scope newScope, long newTerm) {
      return new Request(incarnation, newScope, action, reason, by, at, newTerm, candidate);
    }

    /**
     * Returns a copy of the request that the given candidate carries out; null means no candidate.
     */
    public Request withCandidate(@Nullable String node) {
      return new Request(incarnation, scope, action, reason, by, at, term, node);
    }
  }

  /**
   * A call of a fencing device that failed, or whose result is unknown.
   *
   * @param incarnation the incarnation that was to be fenced
   * @param device the device's id
   * @param level the level of the topology, from 1
   * @param action the action that was requested
   * @param outcome whether the call failed or its result is unknown
   * @param detail why the call did not succeed
   * @param by the node that called the device
   * @param at when the call ended, by the caller's wall clock
   */
  public record Attempt(
      String incarnation,
      String device,
      int level,
      FencingAction action,
      FencingResult.Outcome outcome,
      String detail,
      String by,
      Instant at) {}

  /**
   * The confirmation that an incarnation is dead.
   *
   * @param incarnation the incarnation that is dead
   * @param means how its death was confirmed
   * @param by who confirmed the death
   * @param at when the death was confirmed, by the confirmer's wall clock
   * @param detail further evidence, such as the name of the device; may be empty
   */
  public record Confirmation(
      String incarnation, Means means, String by, Instant at, String detail) {
    /**
     * The value of {@code by} if the companion died with its JVM, and the next JVM on the same
     * machine confirmed the death instead.
     */
    public static final String SUCCESSOR = "the next JVM on its machine";

    /**
     * Returns whether the next JVM on the machine confirmed the death. The time of the death is
     * then unknown.
     */
    public boolean isBySuccessor() {
      return means == Means.COMPANION && by.equals(SUCCESSOR);
    }

    /** Returns whether {@code detail} says why the JVM has ended, such as the reason of a halt. */
    public boolean explainsDeath() {
      return means == Means.COMPANION && !detail.isEmpty();
    }

    /** Returns the time and the reason of the death, for the history. */
    public String deathReport() {
      return "reported dead at " + at.truncatedTo(ChronoUnit.SECONDS) + ": " + detail;
    }

    /** Makes a confirmation that needs no detail. */
    public Confirmation(String incarnation, Means means, String by, Instant at) {
      this(incarnation, means, by, at, "");
    }
  }

  public FencingDocument {
    attempts = newest(attempts);
    confirmations = newest(confirmations);
  }

  /** Creates the document of a host that is not being switched. */
  public FencingDocument(
      @Nullable Request request,
      List<Attempt> attempts,
      List<Confirmation> confirmations,
      @Nullable LeaseAge leaseAge) {
    this(request, attempts, confirmations, leaseAge, null, 0);
  }

  /** Creates a document without a {@link LeaseAge}, for a host that is not being switched. */
  public FencingDocument(
      @Nullable Request request, List<Attempt> attempts, List<Confirmation> confirmations) {
    this(request, attempts, confirmations, null);
  }

  /** Creates a document without a request. */
  public FencingDocument(List<Confirmation> confirmations) {
    this(null, List.of(), confirmations);
  }

  /** Returns a copy in which the given request replaces the open request. */
  public FencingDocument requesting(Request wanted) {
    return new FencingDocument(wanted, attempts, confirmations, leaseAge, switching, sparedLease);
  }

  /** Returns a copy that records how long other nodes have waited for the lease to expire. */
  public FencingDocument withLeaseAge(LeaseAge age) {
    return new FencingDocument(request, attempts, confirmations, age, switching, sparedLease);
  }

  /**
   * Returns the switch mark, or null if there is none or the lease belongs to another incarnation.
   * A JVM of an older release does not know marks, and may have joined in spite of the mark.
   */
  public @Nullable SwitchMark switching(@Nullable LeaseDocument lease) {
    boolean joined =
        switching != null
            && lease != null
            && !lease.isOfNobody()
            && !lease.incarnation().equals(switching.incarnation());
    return joined ? null : switching;
  }

  /** Returns a copy with the given switch mark; null removes the mark. */
  public FencingDocument withSwitching(@Nullable SwitchMark mark) {
    return new FencingDocument(request, attempts, confirmations, leaseAge, mark, sparedLease);
  }

  /**
   * Returns a copy for an administrator's withdrawal of the request. The copy records the given
   * version of the lease, so that the cluster does not request fencing again for the same loss.
   */
  public FencingDocument sparing(Stored lease) {
    return new FencingDocument(
        /* request= */ null, attempts, confirmations, leaseAge, switching, lease.modified());
  }

  /**
   * Returns a copy for a node that joins. The copy has no request and no switch mark, because the
   * join ends the fencing of the node's former incarnation.
   */
  public FencingDocument afterJoin() {
    return new FencingDocument(
        /* request= */ null,
        attempts,
        confirmations,
        leaseAge,
        /* switching= */ null,
        /* sparedLease= */ 0);
  }

  /** Returns a copy without a request. */
  public FencingDocument withdrawn() {
    return request == null
        ? this
        : new FencingDocument(null, attempts, confirmations, leaseAge, switching, sparedLease);
  }

  /** Returns a copy with more failed attempts. */
  public FencingDocument with(Collection<Attempt> more) {
    List<Attempt> all = new ArrayList<>(attempts);
    all.addAll(more);
    return new FencingDocument(request, all, confirmations, leaseAge, switching, sparedLease);
  }

  /**
   * Returns a copy with one more confirmation. The open request is removed if the confirmation
   * covers the request's incarnation and scope.
   */
  public FencingDocument with(Confirmation confirmation) {
    List<Confirmation> all = new ArrayList<>(confirmations);
    all.add(confirmation);
    Request open = request;
    boolean settled =
        open != null
            && open.incarnation().equals(confirmation.incarnation())
            && confirmation.means().confirms(open.scope());
    // A confirmed death ends the wait for the lease, so the lease's age is dropped. That is safe
    // for the death of an earlier incarnation, too: without the age, others only wait longer.
    return new FencingDocument(
        settled ? null : open, attempts, all, /* leaseAge= */ null, switching, sparedLease);
  }

  /**
   * Returns the fencing document of a node whose lease has ended and is revoked.
   *
   * @param read the stored fencing document, or null if there was none
   * @param incarnation the incarnation that held the lease
   * @param by the node that revokes the lease
   */
  public static FencingDocument afterLeaseEnd(
      @Nullable Stored read, String incarnation, String by, Instant at) {
    FencingDocument known = read == null ? null : read.as(FencingDocument.class);
    return (known == null ? EMPTY : known).with(new Confirmation(incarnation, Means.LEASE, by, at));
  }

  /**
   * Returns the newest confirmation of the incarnation that covers the scope, or null. A revoked
   * lease counts as a confirmation here.
   */
  public @Nullable Confirmation confirmation(String incarnation, Scope scope) {
    for (int i = confirmations.size() - 1; i >= 0; i--) {
      Confirmation confirmation = confirmations.get(i);
      if (confirmation.incarnation().equals(incarnation) && confirmation.means().confirms(scope)) {
        return confirmation;
      }
    }
    return null;
  }

  /**
   * Returns the newest confirmation that the incarnation is really dead in the given scope, so that
   * no device has to be called, or null. A revoked lease does not count, because the JVM may be
   * alive.
   */
  public @Nullable Confirmation death(String incarnation, Scope scope) {
    return confirmations.stream()
        .filter(one -> one.incarnation().equals(incarnation) && one.means() != Means.LEASE)
        .filter(one -> one.means().confirms(scope))
        .reduce((older, newer) -> newer)
        .orElse(null);
  }

  private static <T> List<T> newest(List<T> all) {
    return List.copyOf(all.subList(Math.max(0, all.size() - LIMIT), all.size()));
  }

  /** Returns the last confirmation that says why a JVM has ended. */
  public Optional<Confirmation> lastExplainedDeath() {
    return confirmations.stream()
        .filter(Confirmation::explainsDeath)
        .reduce((earlier, later) -> later);
  }
}
