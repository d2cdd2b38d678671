package io.pacekeeper.simulator.fencing;

import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.core.fencing.FencingCall;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.invariant.Invariant;
import io.pacekeeper.simulator.invariant.InvariantViolation;
import io.pacekeeper.simulator.invariant.World;
import java.util.HashSet;
import java.util.Set;

/**
 * Checks that no node switches a host on while an earlier call by the same node may still switch
 * that host off.
 */
final class OnWaitsForItsOff implements Invariant {
  private record Cut(String process, FencingCall call) {}

  private final Set<Cut> cuts = new HashSet<>();

  @Override
  public void check(Happening happening, World world) {
    if (happening instanceof Happening.DeviceFinished finished) {
      cuts.remove(new Cut(finished.process(), finished.call()));
    } else if (happening instanceof Happening.DeviceCalled called) {
      if (called.call().action().isolates()) {
        cuts.add(new Cut(called.process(), called.call()));
      } else if (called.call().action() == FencingAction.ON && isCutting(called)) {
        throw new InvariantViolation(OnWaitsForItsOff.class, called.describe());
      }
    }
  }

  private boolean isCutting(Happening.DeviceCalled on) {
    return cuts.stream()
        .anyMatch(cut ->
            cut.process().equals(on.process()) && cut.call().node().equals(on.call().node()));
  }
}
