package io.pacekeeper.core.document;

import com.google.common.collect.Iterables;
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
 * and confirmed deaths. Each entry names an incarnation. Every writer updates the document by
 * compare-and-set. The lists have their newest entry last.
 *
 * @param request the open request, or null
 * @param attempts the failed attempts, at most {@link #LIMIT} of them
 * @param confirmations the confirmed deaths, at most {@link #LIMIT} of them
 * @param leaseAge how long other nodes have waited for this node's lease to expire, or null. A
 *     waiting node that restarts continues from this time. Only a long wait is stored. The wait is
 *     long if other lost nodes may still be extending this node's lease
 * @param switching a marker that a fencing device may be powering the node's host off or on, or
 *     null
 * @param sparedLease the version (store transaction id) that the node's lease had when an
 *     administrator cancelled the fencing, or 0. While the lease has that version, the cluster
 *     requests the fencing again only if the node's resources cannot otherwise start elsewhere
 */
public record FencingDocument(
    @Nullable Request request,
    List<Attempt> attempts,
    List<Confirmation> confirmations,
    @Nullable LeaseAge leaseAge,
    @Nullable PendingDeviceCall switching,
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
    /** The node's companion, a small watcher process beside the JVM, saw the JVM's process end. */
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

  /** Whether a fenced host stays powered off after the fencing devices have confirmed its death. */
  public enum LeftOff {
    /** The devices switch the host on again, or nothing is known about the host's power. */
    NO,
    /** The host may stay off, because a device that may have cut the power does not restore it. */
    MAYBE,
    /** The host is off, and no device will switch it on. */
    YES
  }

  /**
   * A request to fence a node. A node has at most one request; a later request is merged into the
   * open request.
   *
   * @param incarnation the id that the node got when it joined the cluster; the request does not
   *     apply after a later join
   * @param scope what has to be confirmed dead
   * @param action what is done to the node's host: {@code OFF} or {@code REBOOT}
   * @param reason why the node is to be fenced, for people
   * @param by who asked first: a node, or an administrator
   * @param at when the request was made, by the requester's wall clock
   * @param term the term of the DC that carries the request out. A DC stores its term here, and
   *     reads it back, before it calls a fencing device. The value is 0 while no DC works on the
   *     request, and during a pause between two device calls
   * @param candidate normally null. If the node to be fenced is the DC itself, this is the node
   *     that fences it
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

    /** Returns a copy of this request with another {@link #scope} and {@link #term}. */
    public Request of(Scope newScope, long newTerm) {
      return new Request(incarnation, newScope, action, reason, by, at, newTerm, candidate);
    }

    /**
     * Returns a copy of this request with another {@link #candidate}: the node that fences a lost
     * DC, or null for no such node.
     */
    public Request withCandidate(@Nullable String node) {
      return new Request(incarnation, scope, action, reason, by, at, term, node);
    }
  }

  /**
   * A call of a fencing device that failed, or whose result is unknown.
   *
   * @param incarnation the id that the node to be fenced got when it joined the cluster
   * @param device the device's id; empty if the caller vanished before it stored a result
   * @param level the position, from 1, of the device's group in the order in which the node's
   *     devices are tried
   * @param action the action that was requested
   * @param outcome whether the call failed or its result is unknown
   * @param detail why the call did not succeed
   * @param by the node that called the device
   * @param at when the call ended, by the caller's wall clock
   * @param splitsReboot whether the device's next reboot of this incarnation is off and on, because
   *     this reboot has timed out
   */
  public record Attempt(
      String incarnation,
      String device,
      int level,
      FencingAction action,
      FencingResult.Outcome outcome,
      String detail,
      String by,
      Instant at,
      boolean splitsReboot) {
    /** Creates an attempt that does not change the next call. */
    public Attempt(
        String incarnation,
        String device,
        int level,
        FencingAction action,
        FencingResult.Outcome outcome,
        String detail,
        String by,
        Instant at) {
      this(incarnation, device, level, action, outcome, detail, by, at, false);
    }

    /** Returns whether the caller vanished during the call. */
    public boolean isAbandoned() {
      return device.isEmpty();
    }

    /** Returns the device, or the caller if the device is not known. */
    public String source() {
      return isAbandoned() ? by : device;
    }
  }

  /**
   * The confirmation that a node is dead. It no longer applies once the node has joined the cluster
   * again.
   *
   * @param incarnation the id that the dead node got when it joined; each join gets a new id
   * @param means how the death was confirmed
   * @param by who confirmed the death
   * @param at when the death was confirmed, by the confirmer's wall clock
   * @param detail further evidence, such as the name of the device; may be empty
   * @param leftOff whether the fencing devices leave the host powered off
   */
  public record Confirmation(
      String incarnation, Means means, String by, Instant at, String detail, LeftOff leftOff) {
    /**
     * The value of {@code by} if a JVM's death was confirmed by the next JVM that started on the
     * same machine. That happens when the watcher process (companion), which normally reports the
     * death, has died too.
     */
    public static final String SUCCESSOR = "the next JVM on its machine";

    /**
     * Returns whether the JVM's death was noticed only by the next JVM that started on the same
     * machine. The time of the death is then unknown.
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

    /**
     * Returns a text for administrators that says when the death was reported, and why the JVM
     * ended.
     */
    public String deathReport() {
      return "reported dead at " + at.truncatedTo(ChronoUnit.SECONDS) + ": " + detail;
    }

    public Confirmation(String incarnation, Means means, String by, Instant at, String detail) {
      this(incarnation, means, by, at, detail, LeftOff.NO);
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

  /** Creates a document without a request. */
  public FencingDocument(List<Confirmation> confirmations) {
    this(
        /* request= */ null,
        List.of(),
        confirmations,
        /* leaseAge= */ null,
        /* switching= */ null,
        /* sparedLease= */ 0);
  }

  /** Returns a copy in which the given request replaces the open request. */
  public FencingDocument requesting(Request wanted) {
    return new FencingDocument(wanted, attempts, confirmations, leaseAge, switching, sparedLease);
  }

  /**
   * Returns a copy that records how long other nodes have waited for this lost node's lease to
   * expire.
   */
  public FencingDocument withLeaseAge(LeaseAge age) {
    return new FencingDocument(request, attempts, confirmations, age, switching, sparedLease);
  }

  /**
   * Returns the stored marker that a fencing device may be powering the node's host off or on, or
   * null if there is none. Also returns null if {@code lease} shows that the node has rejoined
   * since the marker was written. That can happen with an older version of Pacekeeper, which does
   * not wait for the marker to go.
   */
  public @Nullable PendingDeviceCall switching(@Nullable LeaseDocument lease) {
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
  public FencingDocument withSwitching(@Nullable PendingDeviceCall pending) {
    return new FencingDocument(request, attempts, confirmations, leaseAge, pending, sparedLease);
  }

  /**
   * Returns a copy without the request to fence the node, because an administrator has cancelled
   * the fencing. The copy remembers the current version of the node's lease in {@link
   * #sparedLease}. This keeps the cluster from simply requesting the fencing again.
   */
  public FencingDocument sparing(Stored lease) {
    return new FencingDocument(
        /* request= */ null, attempts, confirmations, leaseAge, switching, lease.modified());
  }

  /**
   * Returns the copy to store when the node joins the cluster again. Fencing that began before the
   * join no longer applies. So the request to fence the node, the marker of a running device call,
   * and any cancellation by an administrator are removed.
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

  /**
   * Returns this document without its open request to fence the node. The failed attempts, the
   * confirmed deaths and all other fields stay.
   */
  public FencingDocument withdrawn() {
    return request == null
        ? this
        : new FencingDocument(null, attempts, confirmations, leaseAge, switching, sparedLease);
  }

  /**
   * Returns a copy without the mark of a caller that has vanished. An attempt takes the mark's
   * place, so that every node learns that the host may have been rebooted, or may be off.
   */
  public FencingDocument abandoning(PendingDeviceCall pending, Instant at) {
    FencingAction last =
        request != null && request.action() == FencingAction.OFF
            ? FencingAction.OFF
            : FencingAction.ON;
    String detail = "the caller has not finished the fencing, so the host may be off";
    return withSwitching(null)
        .with(
            List.of(
                new Attempt(
                    pending.incarnation(),
                    "",
                    0,
                    last,
                    FencingResult.Outcome.UNKNOWN,
                    detail,
                    pending.by(),
                    at)));
  }

  /** Returns the newest failed attempt if that attempt was for this incarnation, or else null. */
  public @Nullable Attempt lastAttempt(String incarnation) {
    Attempt last = Iterables.getLast(attempts, null);
    return last != null && last.incarnation().equals(incarnation) ? last : null;
  }

  /**
   * Returns the newest failed attempt of a fencing device to power off or reboot this incarnation's
   * host, or null if there is none.
   */
  public @Nullable Attempt lastFailedCut(String incarnation) {
    return attempts.stream()
        .filter(one -> one.incarnation().equals(incarnation) && !one.isAbandoned())
        .filter(one -> one.action().isolates())
        .reduce((older, newer) -> newer)
        .orElse(null);
  }

  /**
   * Returns the attempt that may have left the host of this incarnation off, or null: a failed
   * "on", or a reboot whose result is unknown. A later reboot that fails changes nothing about
   * that. A later "off" does, because either an "on" follows, or the host is meant to be off.
   */
  public @Nullable Attempt unfinishedReboot(String incarnation) {
    return unfinishedReboot(attempts, incarnation);
  }

  private static @Nullable Attempt unfinishedReboot(List<Attempt> all, String incarnation) {
    return all.stream()
        .filter(one -> one.incarnation().equals(incarnation))
        .filter(one ->
            one.action() != FencingAction.REBOOT || one.outcome() != FencingResult.Outcome.FAILED)
        .reduce((older, newer) -> newer)
        .filter(one -> one.action() != FencingAction.OFF)
        .orElse(null);
  }

  /** Returns a copy with more failed attempts. They do not push out {@link #unfinishedReboot}. */
  public FencingDocument with(Collection<Attempt> more) {
    List<Attempt> all = new ArrayList<>(attempts);
    all.addAll(more);
    while (all.size() > LIMIT) {
      Attempt kept = unfinishedReboot(all, Iterables.getLast(all).incarnation());
      all.remove(all.get(0).equals(kept) ? 1 : 0);
    }
    return new FencingDocument(request, all, confirmations, leaseAge, switching, sparedLease);
  }

  /**
   * Returns a copy with one more confirmed death. Also removes the open request to fence the node
   * if the confirmation fulfils that request. For that, both must name the same incarnation (the id
   * of one join of the node). A request to fence the host also needs a confirmation for the host,
   * not just for the JVM.
   */
  public FencingDocument with(Confirmation confirmation) {
    List<Confirmation> all = new ArrayList<>(confirmations);
    all.add(confirmation);
    Request open = request;
    boolean settled =
        open != null
            && open.incarnation().equals(confirmation.incarnation())
            && confirmation.means().confirms(open.scope());
    // Clear leaseAge, the time that other nodes have waited for this node's lease to expire,
    // because a confirmed death ends that wait. Clearing is safe even if the death is that of an
    // earlier JVM: the other nodes then at worst wait longer.
    return new FencingDocument(
        settled ? null : open, attempts, all, /* leaseAge= */ null, switching, sparedLease);
  }

  /**
   * Returns a node's fencing document with one more confirmation: the node counts as dead because
   * its lease has expired and is revoked.
   *
   * @param read the stored fencing document, or null if there was none
   * @param incarnation the id that the node got when it joined the cluster and took this lease
   * @param by the node that revokes the lease
   */
  public static FencingDocument afterLeaseEnd(
      @Nullable Stored read, String incarnation, String by, Instant at) {
    FencingDocument known = read == null ? null : read.as(FencingDocument.class);
    return (known == null ? EMPTY : known).with(new Confirmation(incarnation, Means.LEASE, by, at));
  }

  /**
   * Returns the newest confirmation that the node counts as dead, or null if there is none. A
   * revoked lease counts, although the JVM may still be alive. Use {@link #death} for proof that
   * the JVM has really ended.
   *
   * @param incarnation the id that the node got when it joined the cluster; confirmations for other
   *     ids are ignored
   * @param scope whether the JVM or the whole host must be confirmed dead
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
   * Returns the newest proof that the node has really died, or null if there is none. With such a
   * proof, no fencing device has to be called. A revoked lease is no proof, because the JVM may be
   * alive.
   *
   * @param incarnation the id that the node got when it joined the cluster; proofs for other ids
   *     are ignored
   * @param scope whether the JVM or the whole host must be dead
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

  /**
   * Returns the newest confirmed death of this node for which the reason is recorded, such as why
   * the JVM halted itself.
   */
  public Optional<Confirmation> lastExplainedDeath() {
    return confirmations.stream()
        .filter(Confirmation::explainsDeath)
        .reduce((earlier, later) -> later);
  }
}
