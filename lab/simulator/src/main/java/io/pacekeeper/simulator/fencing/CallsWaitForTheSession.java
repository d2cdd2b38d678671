package io.pacekeeper.simulator.fencing;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.invariant.Invariant;
import io.pacekeeper.simulator.invariant.InvariantViolation;
import io.pacekeeper.simulator.invariant.World;
import io.pacekeeper.testkit.store.DocumentChange;
import java.util.HashSet;
import java.util.Set;

/**
 * No device switches a node off before its session has ended, unless the DC has ended its lease.
 * This holds where no administrator asks for a fencing.
 */
final class CallsWaitForTheSession implements Invariant {
  /** The incarnations that have lost a session, or whose lease was ended. */
  private final Set<String> lost = new HashSet<>();

  @Override
  public void check(Happening happening, World world) {
    if (happening instanceof Happening.Written written) {
      written.changes().forEach(this::note);
    } else if (happening instanceof Happening.DeviceCalled called
        && called.call().action().isolates()
        && !lost.contains(called.call().incarnation())
        && world.stored(DocumentKey.member(called.call().node())) != null) {
      throw new InvariantViolation(CallsWaitForTheSession.class, called.describe());
    }
  }

  private void note(DocumentChange change) {
    if (change.after() == null) {
      if (change.before() != null && change.before().document() instanceof MemberDocument member) {
        lost.add(member.incarnation());
      }
    } else if (change.after().document() instanceof LeaseDocument lease
        && lease.state() == LeaseDocument.State.ENDING) {
      lost.add(lease.incarnation());
    }
  }
}
