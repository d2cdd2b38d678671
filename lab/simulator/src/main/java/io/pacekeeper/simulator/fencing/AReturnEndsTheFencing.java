package io.pacekeeper.simulator.fencing;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.invariant.Invariant;
import io.pacekeeper.simulator.invariant.InvariantViolation;
import io.pacekeeper.simulator.invariant.World;
import io.pacekeeper.testkit.store.DocumentChange;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * No device switches off a node that has kept its lease, and has got a new session while no call
 * was under way for it. This holds where no administrator asks for a fencing.
 *
 * <p>A caller that hangs, ends or loses the store cannot tell the others that its call is over. So
 * that call counts as under way until the next one.
 */
final class AReturnEndsTheFencing implements Invariant {
  /** A call that was stored just before the return may begin just after it. */
  private static final long CROSSING_NANOS = Duration.ofMillis(200).toNanos();

  private final Map<String, Long> backSinceNanos = new HashMap<>();

  /** Until when the calls for an incarnation have lasted; MAX_VALUE during a call. */
  private final Map<String, Long> calledUntilNanos = new HashMap<>();

  /** The process that has last called a device for an incarnation, or is about to. */
  private final Map<String, String> callers = new HashMap<>();

  private final Set<String> inDoubt = new HashSet<>();
  private final Set<String> withoutSession = new HashSet<>();

  @Override
  public void check(Happening happening, World world) {
    if (happening instanceof Happening.Written written) {
      written.changes().forEach(change -> note(change, world));
    } else if (happening instanceof Happening.DeviceFinished finished) {
      calledUntilNanos.put(finished.call().incarnation(), world.nanos() + CROSSING_NANOS);
    } else if (happening instanceof Happening.ProcessPaused paused) {
      fellSilent(paused.process());
    } else if (happening instanceof Happening.ProcessEnded ended) {
      fellSilent(ended.process());
    } else if (happening instanceof Happening.Told told) {
      if (told.event() instanceof ClusterEvent.ConnectionLost) {
        fellSilent(told.process());
      } else if (told.event() instanceof ClusterEvent.FencingRequested requested) {
        callers.put(requested.incarnation(), told.process());
      }
    } else if (happening instanceof Happening.DeviceCalled called) {
      callers.put(called.call().incarnation(), called.process());
      calledUntilNanos.put(called.call().incarnation(), Long.MAX_VALUE);
      Long back = backSinceNanos.remove(called.call().incarnation());
      if (called.call().action().isolates()
          && !inDoubt.remove(called.call().incarnation())
          && back != null
          && world.nanos() - back > CROSSING_NANOS) {
        throw new InvariantViolation(AReturnEndsTheFencing.class, called.describe());
      }
    }
  }

  private void fellSilent(String process) {
    callers.forEach((victim, caller) -> {
      if (caller.equals(process)) {
        inDoubt.add(victim);
      }
    });
  }

  private void note(DocumentChange change, World world) {
    if (change.after() == null) {
      if (change.before() != null && change.before().document() instanceof MemberDocument member) {
        withoutSession.add(member.incarnation());
        backSinceNanos.remove(member.incarnation());
      }
    } else if (change.after().document() instanceof MemberDocument member
        && withoutSession.remove(member.incarnation())
        && calledUntilNanos.getOrDefault(member.incarnation(), 0L) < world.nanos()) {
      Stored stored = world.stored(DocumentKey.lease(change.key().node()));
      if (stored != null
          && stored.document() instanceof LeaseDocument lease
          && lease.state() == LeaseDocument.State.HELD) {
        backSinceNanos.put(member.incarnation(), world.nanos());
      }
    }
  }
}
