package io.pacekeeper.simulator.invariant;

import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.FencingDocument.Confirmation;
import io.pacekeeper.core.document.FencingDocument.Means;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.LeaseDocument.State;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.testkit.store.DocumentChange;
import java.util.HashSet;
import java.util.Set;

/**
 * Nobody confirms the death of a process that still runs. The only exception is a fencing device
 * that lies.
 */
public final class OnlyTheDeadAreConfirmed implements Invariant {
  private final Set<Confirmation> known = new HashSet<>();

  @Override
  public void check(Happening happening, World world) {
    if (!(happening instanceof Happening.Written written) || written.process() == null) {
      return;
    }
    for (DocumentChange change : written.changes()) {
      Stored after = change.after();
      LeaseDocument lease = after == null ? null : after.as(LeaseDocument.class);
      FencingDocument fencing = after == null ? null : after.as(FencingDocument.class);
      if (lease != null && lease.state() == State.DEAD) {
        require(written.process(), lease.incarnation(), isCompanion(written.process()), world);
      }
      if (fencing != null) {
        fencing.confirmations().stream()
            .filter(one -> one.means() == Means.COMPANION || one.means() == Means.DEVICE)
            .filter(known::add)
            .forEach(one ->
                require(
                    written.process(),
                    one.incarnation(),
                    one.means() == Means.COMPANION && !one.isBySuccessor(),
                    world));
      }
    }
  }

  private static boolean isCompanion(String writer) {
    return writer.indexOf('#') >= 0;
  }

  private static void require(String writer, String incarnation, boolean byCompanion, World world) {
    String process = world.processOf(incarnation);
    boolean dead = world.isGone(process) || (!byCompanion && world.wasLiedAbout(incarnation));
    if (!dead || (byCompanion && !writer.startsWith(process + "#"))) {
      throw new InvariantViolation(
          OnlyTheDeadAreConfirmed.class,
          writer
              + " confirms "
              + incarnation
              + " dead, whose process "
              + (world.isGone(process) ? "is gone, but was not its own" : "is there"));
    }
  }
}
