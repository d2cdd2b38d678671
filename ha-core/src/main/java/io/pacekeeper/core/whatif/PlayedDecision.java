package io.pacekeeper.core.whatif;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterables;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.scheduler.Scheduler;
import io.pacekeeper.core.scheduler.Transition;
import java.time.Instant;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** A step of a look ahead: a decision, and the cluster after all of its actions have succeeded. */
public record PlayedDecision(Transition transition, PlayedCib played) {
  /** The limit of decisions after which a cluster counts as restless. */
  static final int MAX_DECISIONS = 10;

  /**
   * Returns the decisions until the cluster rests or counts as restless. Each is made only when it
   * is asked for. The first may have no action, because it also finishes what is under way.
   */
  public static Iterable<PlayedDecision> sequence(
      Cib cib, Instant now, BiFunction<Cib, Instant, Transition> scheduler) {
    return () ->
        new AbstractIterator<>() {
          private Cib current = cib;
          private int made;
          private boolean rests;

          @Override
          protected @Nullable PlayedDecision computeNext() {
            Transition next =
                made++ < MAX_DECISIONS && !rests ? scheduler.apply(current, now) : null;
            if (next == null || (made > 1 && next.actions().isEmpty())) {
              return endOfData();
            }
            PlayedCib played = PlayedCib.of(current, next, now);
            rests = next.actions().isEmpty() && played.cib().equals(current);
            current = played.cib();
            return new PlayedDecision(next, played);
          }
        };
  }

  /** Returns the decisions of the live scheduler, of which the caller has made the first. */
  static Iterable<PlayedDecision> beginningWith(Transition first, Cib cib, Instant now) {
    return sequence(
        cib, now, (next, at) -> next.equals(cib) ? first : Scheduler.schedule(next, at));
  }

  /** Returns the cluster after the last decision of the live scheduler. */
  public static Cib atRest(Cib cib, Instant now) {
    return Iterables.getLast(sequence(cib, now, Scheduler::schedule)).played().cib();
  }
}
