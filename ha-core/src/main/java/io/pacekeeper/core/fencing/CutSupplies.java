package io.pacekeeper.core.fencing;

import com.google.common.collect.Sets;
import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.api.fencing.FencingResult.Outcome;
import io.pacekeeper.core.document.FencingDocument.Attempt;
import io.pacekeeper.core.document.FencingDocument.LeftOff;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Tracks the fencing devices that may have cut the power of a host and have not restored it. For
 * example, a reboot through a power strip times out, and a reboot through the host's management
 * board then succeeds. The node is now fenced, but the power strip may have stayed off. So the
 * confirmation of the node's death records that the host may be off, and the status warns of that.
 */
final class CutSupplies {
  private final Set<String> devices = new HashSet<>();

  /** Adds the devices that may have cut the power during an earlier, stored fencing attempt. */
  void add(Attempt former, List<FencingLevel> levels) {
    if (former.isAbandoned()) {
      levels.forEach(level -> devices.addAll(level.ids()));
    } else if (former.action() != FencingAction.REBOOT || former.outcome() != Outcome.FAILED) {
      devices.add(former.device());
    }
  }

  /** Records whether a finished device call has restored the power, or may have cut it. */
  void answered(FencingCall call, DeviceActions actions, Outcome outcome) {
    boolean restores =
        call.action() == FencingAction.ON
            || (call.action() == FencingAction.REBOOT && actions.reboot());
    if (restores && outcome == Outcome.SUCCEEDED) {
      devices.remove(call.device());
    } else if (outcome != Outcome.FAILED) {
      devices.add(call.device());
    }
  }

  boolean contains(String device) {
    return devices.contains(device);
  }

  /**
   * Returns whether the host stays powered off after all devices of {@code level} have succeeded.
   *
   * @param toSwitchOn the devices that will still be asked to restore the power
   */
  LeftOff after(FencingLevel level, Set<String> toSwitchOn) {
    if (toSwitchOn.isEmpty() && devices.containsAll(level.ids())) {
      return LeftOff.YES;
    }
    return Sets.difference(devices, toSwitchOn).isEmpty() ? LeftOff.NO : LeftOff.MAYBE;
  }
}
