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
 * The stored fencing state and history of a node: the open request to fence it, failed attempts,
 * and confirmed deaths. Each entry names an incarnation, which is one stay of the node in the
 * cluster; a restart begins another. Every writer updates the document by compare-and-set. The
 * lists are bounded, and have their newest entry last.
 *
 * @param request the open request, or null
 * @param attempts the failed attempts, at most {@link #LIMIT} of them
 * @param confirmations the confirmed deaths, at most {@link #LIMIT} of them
 * @param leaseAge how long other nodes have waited for this node's lease to expire, so that a
 *     restart does not begin the wait anew, or null. Stored only if the wait is long, because the
 *     nodes that could extend the lease are lost too
 * @param switching the note that a device may be powering the node's host off or on, or null
 * @param sparedLease identifies the state of the lease (by the store's transaction that wrote it)
 *     when an administrator cancelled the fencing, or 0. While the lease stays unchanged, the
 *     cluster does not request the fencing again, unless the node's resources could not otherwise
 *     start elsewhere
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

  /** How a node was confirmed dead. */
  public enum Means {
    /** The node's companion saw that the JVM's process had ended. */
    COMPANION(Scope.PROCESS),
    /**
     * The node's lease expired and was revoked. The JVM may still be alive, and a running job may
     * go on for the extra time that its {@link Grace} allows.
     */
    LEASE(Scope.PROCESS),
    /** A fencing device cut the power of the node's host. */
    DEVICE(Scope.HOST),
    /** An administrator confirmed the death, with {@code pk fence confirm}. */
    HAND(Scope.HOST);

    private final Scope reaches;

    Means(Scope reaches) {
      this.reaches = reaches;
    }

    /**
     * Returns whether this evidence proves the death that is asked for: of the JVM, or of the whole
     * host. Evidence for the host covers the JVM, too.
     */
    public boolean confirms(Scope scope) {
      return scope.compareTo(reaches) <= 0;
    }
  }

  /**
   * A request to fence a node. A node has at most one request; a later request is merged into the
   * open request.
   *
   * @param incarnation the id of the node's stay in the cluster whose end is to be confirmed; each
   *     join begins another stay
   * @param scope what has to be confirmed dead
   * @param action what is done to the node's host: {@code OFF} or {@code REBOOT}
   * @param reason why the node is to be fenced, for people
   * @param by who asked first: a node, or an administrator
   * @param at when the request was made, by the requester's wall clock
   * @param term the election number of the DC (the cluster's elected leader) that carries the
   *     request out; 0 while no DC does, or while the DC waits between device calls. A DC calls a
   *     device only after reading its own number here.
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

    /** Creates a request that is left to the DC, with no other node named to carry it out. */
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

    /**
     * Returns a copy that sets what must be confirmed dead (JVM or host), and the election number
     * of the DC that carries the request out.
     */
    public Request of(Scope newScope, long newTerm) {
      return new Request(incarnation, newScope, action, reason, by, at, newTerm, candidate);
    }

    /**
     * Returns a copy that names the node that carries the request out because the DC itself is to
     * be fenced; null names no node.
     */
    public Request withCandidate(@Nullable String node) {
      return new Request(incarnation, scope, action, reason, by, at, term, node);
    }
  }

  /**
   * A call of a fencing device that failed, or whose result is unknown.
   *
   * @param incarnation the id of the node's stay in the cluster that was to be fenced
   * @param device the device's id
   * @param level the position, from 1, of the device's group in the order in which the node's
   *     devices are tried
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
   * The confirmation that a node is dead. It holds for one stay of the node in the cluster, and not
   * after the node has joined again.
   *
   * @param incarnation the id of that stay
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

    /**
     * Returns whether {@code detail} says why the JVM has ended, for example why it halted itself.
     */
    public boolean explainsDeath() {
      return means == Means.COMPANION && !detail.isEmpty();
    }

    /** Returns the time and the reason of the death, for the history. */
    public String deathReport() {
      return "reported dead at " + at.truncatedTo(ChronoUnit.SECONDS) + ": " + detail;
    }

    /** Creates a confirmation with an empty {@code detail}. */
    public Confirmation(String incarnation, Means means, String by, Instant at) {
      this(incarnation, means, by, at, "");
    }
  }

  public FencingDocument {
    attempts = newest(attempts);
    confirmations = newest(confirmations);
  }

  /**
   * Creates a document that shows no device call under way, and no fencing cancelled by an
   * administrator.
   */
  public FencingDocument(
      @Nullable Request request,
      List<Attempt> attempts,
      List<Confirmation> confirmations,
      @Nullable LeaseAge leaseAge) {
    this(request, attempts, confirmations, leaseAge, null, 0);
  }

  /**
   * Creates a document with only a request and the history: no device call is under way, and no
   * wait for the node's lease to expire is recorded.
   */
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
   * Returns the note that a device may be powering the host off or on. Returns null if there is
   * none, or if the lease shows that the node has rejoined since. That can happen because older
   * versions do not know the note, and join in spite of it.
   */
  public @Nullable SwitchMark switching(@Nullable LeaseDocument lease) {
    boolean joined =
        switching != null
            && lease != null
            && !lease.isOfNobody()
            && !lease.incarnation().equals(switching.incarnation());
    return joined ? null : switching;
  }

  /**
   * Returns a copy with the given note that a device may be powering the host off or on; null
   * removes the note.
   */
  public FencingDocument withSwitching(@Nullable SwitchMark mark) {
    return new FencingDocument(request, attempts, confirmations, leaseAge, mark, sparedLease);
  }

  /**
   * Returns a copy for when an administrator cancels the fencing. The copy has no request, and
   * records the given version of the lease, so that the cluster does not request fencing again for
   * the same loss.
   */
  public FencingDocument sparing(Stored lease) {
    return new FencingDocument(
        /* request= */ null, attempts, confirmations, leaseAge, switching, lease.modified());
  }

  /**
   * Returns a copy for a node that joins. The join ends any fencing of the node's earlier stay in
   * the cluster, so the copy has no request and shows no device call under way.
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
   * Returns a copy with one more confirmed death. The open request is removed if this fulfils it:
   * the death is of the same stay of the node in the cluster, and covers the host if the request
   * asks for that.
   */
  public FencingDocument with(Confirmation confirmation) {
    List<Confirmation> all = new ArrayList<>(confirmations);
    all.add(confirmation);
    Request open = request;
    boolean settled =
        open != null
            && open.incarnation().equals(confirmation.incarnation())
            && confirmation.means().confirms(open.scope());
    // A confirmed death ends the wait for the lease to expire, so drop the time waited. That is
    // safe even if the death dates from before the node's last join: others then only wait longer.
    return new FencingDocument(
        settled ? null : open, attempts, all, /* leaseAge= */ null, switching, sparedLease);
  }

  /**
   * Returns the stored fencing history of a node, with a new entry that its lease has expired and
   * is revoked.
   *
   * @param read the stored fencing document, or null if there was none
   * @param incarnation the id of the node's stay in the cluster to which the lease belonged
   * @param by the node that revokes the lease
   */
  public static FencingDocument afterLeaseEnd(
      @Nullable Stored read, String incarnation, String by, Instant at) {
    FencingDocument known = read == null ? null : read.as(FencingDocument.class);
    return (known == null ? EMPTY : known).with(new Confirmation(incarnation, Means.LEASE, by, at));
  }

  /**
   * Returns the newest confirmation that the given stay of the node in the cluster is over or, for
   * the scope {@code HOST}, that its host is off. Returns null if there is none. Unlike in {@link
   * #death}, a revoked lease counts.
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
   * Returns the newest proof that the node's JVM, or for the scope {@code HOST} its host, has
   * really died, so that no device has to be called. Only the given stay of the node in the cluster
   * counts. Returns null if there is none. A revoked lease is no proof, because the JVM may be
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
