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
 * incarnation. Anyone who adds to it compares its version. Bounded; newest last.
 *
 * @param request the open request, or null
 * @param attempts the failed attempts, at most {@link #LIMIT} of them
 * @param confirmations the confirmed deaths, at most {@link #LIMIT} of them
 * @param leaseAge how long its lease has been waited for, if it is lost with its witnesses
 * @param switching the mark of the calls that may be under way, or null
 * @param sparedLease the store's transaction that had last written the lease when an administrator
 *     withdrew the request, or 0. The cluster does not ask again for the same loss, if the lease is
 *     enough
 */
public record FencingDocument(
    @Nullable Request request,
    List<Attempt> attempts,
    List<Confirmation> confirmations,
    @Nullable LeaseAge leaseAge,
    @Nullable SwitchMark switching,
    long sparedLease)
    implements Document {
  /** How many attempts and how many confirmations are kept. */
  public static final int LIMIT = 20;

  /** No request, no attempt, no confirmation. */
  public static final FencingDocument EMPTY = new FencingDocument(List.of());

  /** What has to be confirmed dead. */
  public enum Scope {
    /** The process: enough for what ends with it. */
    PROCESS,
    /** The host: needed for what outlives the process, such as an address. */
    HOST
  }

  /** How an incarnation was confirmed dead. */
  public enum Means {
    /** Its companion saw its process gone. */
    COMPANION(Scope.PROCESS),
    /** Its lease ended and was revoked. That is no death: a run may go on in its {@link Grace}. */
    LEASE(Scope.PROCESS),
    /** A fencing device switched its host off. */
    DEVICE(Scope.HOST),
    /** An administrator said so. */
    HAND(Scope.HOST);

    private final Scope reaches;

    Means(Scope reaches) {
      this.reaches = reaches;
    }

    /** Returns whether this kind of evidence is enough for the scope. */
    public boolean confirms(Scope scope) {
      return scope.compareTo(reaches) <= 0;
    }
  }

  /**
   * A request to fence a node. There is at most one for each node; later ones join it.
   *
   * @param incarnation the incarnation that is to be confirmed dead
   * @param scope what has to be confirmed dead
   * @param action what is done to its host: {@code OFF} or {@code REBOOT}
   * @param reason why
   * @param by who asked first: a node, or an administrator
   * @param at when that was, by the asker's wall clock
   * @param term the term of the DC that carries it out; 0 while none does, or it waits for its next
   *     call. A device is asked only when the DC has read its own term here.
   * @param candidate the node that carries it out because the DC itself is to be fenced, or null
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

    /** Returns a copy that this candidate carries out, or none. */
    public Request withCandidate(@Nullable String node) {
      return new Request(incarnation, scope, action, reason, by, at, term, node);
    }
  }

  /**
   * A call of a fencing device that failed, or whose result is unknown.
   *
   * @param incarnation who was to be fenced
   * @param device the device's id
   * @param level the level of the topology, from 1
   * @param action the action that was requested
   * @param outcome whether it failed or its result is unknown
   * @param detail why
   * @param by the node that asked it
   * @param at when it ended, by that node's wall clock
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
   * @param by who confirmed it
   * @param at when, by the wall clock of whoever says so
   * @param detail further evidence, such as the name of the device; may be empty
   */
  public record Confirmation(
      String incarnation, Means means, String by, Instant at, String detail) {
    /** Who confirms in place of a companion that has died with its JVM. */
    public static final String SUCCESSOR = "the next JVM on its machine";

    /** Returns whether the death was found afterwards, so that its time is unknown. */
    public boolean isBySuccessor() {
      return means == Means.COMPANION && by.equals(SUCCESSOR);
    }

    /** Returns whether its detail says why the JVM has ended, such as the reason of a halt. */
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

  /** Creates a document that says nothing of the lease. */
  public FencingDocument(
      @Nullable Request request, List<Attempt> attempts, List<Confirmation> confirmations) {
    this(request, attempts, confirmations, null);
  }

  /** Creates a document without a request. */
  public FencingDocument(List<Confirmation> confirmations) {
    this(null, List.of(), confirmations);
  }

  /** Returns a copy with this request in place of any other. */
  public FencingDocument requesting(Request wanted) {
    return new FencingDocument(wanted, attempts, confirmations, leaseAge, switching, sparedLease);
  }

  /** Returns a copy with this age of the lease. */
  public FencingDocument withLeaseAge(LeaseAge age) {
    return new FencingDocument(request, attempts, confirmations, age, switching, sparedLease);
  }

  /** Returns the mark, unless a JVM of an older release has joined in spite of it. */
  public @Nullable SwitchMark switching(@Nullable LeaseDocument lease) {
    boolean joined =
        switching != null
            && lease != null
            && !lease.isOfNobody()
            && !lease.incarnation().equals(switching.incarnation());
    return joined ? null : switching;
  }

  /** Returns a copy with this mark, or with none. */
  public FencingDocument withSwitching(@Nullable SwitchMark mark) {
    return new FencingDocument(request, attempts, confirmations, leaseAge, mark, sparedLease);
  }

  /**
   * Returns a copy without a request, which also spares the node while its lease stays as it is.
   */
  public FencingDocument sparing(Stored lease) {
    return new FencingDocument(
        /* request= */ null, attempts, confirmations, leaseAge, switching, lease.modified());
  }

  /**
   * Returns the document of a node that joins, which ends the fencing of its former incarnation.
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

  /** Returns a copy with one more confirmation, and without the request if that is settled. */
  public FencingDocument with(Confirmation confirmation) {
    List<Confirmation> all = new ArrayList<>(confirmations);
    all.add(confirmation);
    Request open = request;
    boolean settled =
        open != null
            && open.incarnation().equals(confirmation.incarnation())
            && confirmation.means().confirms(open.scope());
    // A death ends the wait for the lease. If it is an earlier one, the wait only gets longer.
    return new FencingDocument(
        settled ? null : open, attempts, all, /* leaseAge= */ null, switching, sparedLease);
  }

  /**
   * Returns the fencing document of a node whose lease has ended and is revoked.
   *
   * @param read the document as it was read, or null if there was none
   * @param incarnation the incarnation that held the lease
   * @param by the node that revokes it
   */
  public static FencingDocument afterLeaseEnd(
      @Nullable Stored read, String incarnation, String by, Instant at) {
    FencingDocument known = read == null ? null : read.as(FencingDocument.class);
    return (known == null ? EMPTY : known).with(new Confirmation(incarnation, Means.LEASE, by, at));
  }

  /** Returns the newest confirmation that is enough for this, or null. */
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
   * Returns the newest confirmation that makes a device needless, or null. A lease proves no death.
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
