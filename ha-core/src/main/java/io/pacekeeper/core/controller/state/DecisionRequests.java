package io.pacekeeper.core.controller.state;

import io.pacekeeper.api.Durations;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.scheduler.Transition;
import java.time.Duration;
import java.time.Instant;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Asks for decisions, one at a time, and remembers the last answer. The scheduler decides the same
 * for the same, so that answer is used for as long as the cluster does not change. A node keeps its
 * requests from one term to the next, because a decision cannot be interrupted.
 */
public final class DecisionRequests {
  private final Outbox out;
  private final boolean forPlans;
  private final LeaseOptions lease;
  private final BooleanSupplier hasPeers;
  private Effect.@Nullable Decide underWay;
  private long lateAtNanos;
  private Input.@Nullable Decided last;

  /** Creates the requests for succession plans, or those for everything else. */
  public DecisionRequests(
      Outbox out, LeaseOptions lease, BooleanSupplier hasPeers, boolean forPlans) {
    this.out = out;
    this.forPlans = forPlans;
    this.lease = lease;
    this.hasPeers = hasPeers;
  }

  /**
   * The DC confirms no death while it waits, so it gives up before a silent node's lease ends. The
   * short leases of peers would be too short for a cold JVM.
   */
  private Duration timeout() {
    boolean tooShort =
        hasPeers.getAsBoolean() && lease.length().compareTo(LeaseOptions.DEFAULT_LENGTH) < 0;
    LeaseOptions basis = tooShort ? LeaseOptions.ofLength(LeaseOptions.DEFAULT_LENGTH) : lease;
    return basis.riddenOut().multipliedBy(3).dividedBy(4);
  }

  /** Carries out a request on the calling thread. */
  public static Input.Decided answer(
      Effect.Decide request, BiFunction<Cib, Instant, Transition> scheduler) {
    try {
      return new Input.Decided(request, scheduler.apply(request.cib(), request.now()), null);
    } catch (RuntimeException | Error e) {
      return new Input.Decided(request, null, e);
    }
  }

  /**
   * Returns the decision about a cluster at a time, if it is known. Otherwise returns null, and
   * asks for it unless a decision is under way. A failure is returned once, and then tried again.
   */
  public Input.@Nullable Decided get(Cib cib, Instant at, Moment now) {
    Input.Decided known = last;
    if (known != null && holdsAt(known, at) && known.request().cib().equals(cib)) {
      last = known.transition() == null ? null : known;
      return known;
    }
    if (underWay == null) {
      underWay = new Effect.Decide(cib, at, forPlans);
      lateAtNanos = now.nanos() + timeout().toNanos();
      out.add(underWay);
    }
    return null;
  }

  private static boolean holdsAt(Input.Decided known, Instant at) {
    Instant since = known.request().now();
    Instant until = known.transition() == null ? null : known.transition().recheckAt();
    return at.equals(since) || (at.isAfter(since) && (until == null || at.isBefore(until)));
  }

  /** Takes in an answer, and returns whether it is the one that was under way. */
  public boolean answered(Input.Decided answer) {
    if (!answer.request().equals(underWay)) {
      return false;
    }
    underWay = null;
    last = answer;
    return true;
  }

  public boolean isUnderWay() {
    return underWay != null;
  }

  /** Returns whether a decision is under way and not late yet. */
  public boolean isAwaited(Moment now) {
    return underWay != null && now.nanos() - lateAtNanos < 0;
  }

  public long lateAtNanos() {
    return lateAtNanos;
  }

  public String whyLate() {
    return "the decision takes longer than %s, as long as the lease allows: use a longer lease, or fewer constraints"
        .formatted(Durations.format(timeout()));
  }
}
