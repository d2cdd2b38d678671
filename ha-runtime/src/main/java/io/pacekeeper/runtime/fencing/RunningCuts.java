package io.pacekeeper.runtime.fencing;

import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.core.fencing.FencingCall;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Holds a device's {@code on} back until its calls that cut the power of that host have returned.
 * An {@code off} may ignore the interrupt at its timeout. If it acted after a successful {@code
 * on}, the host would stay off without a warning.
 */
final class RunningCuts {
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition returned = lock.newCondition();
  private final List<FencingCall> cuts = new ArrayList<>();

  /** Makes a call in its turn. The interrupt at its timeout ends the wait. */
  FencingResult inTurn(FencingCall call, DeviceCalls.Body body) throws Exception {
    // A cut that has timed out before it is listed must not begin, because "on" may have passed.
    lock.lockInterruptibly();
    try {
      while (call.action() == FencingAction.ON && isCutting(call)) {
        returned.await();
      }
      if (call.action().isolates()) {
        cuts.add(call);
      }
    } finally {
      lock.unlock();
    }
    try {
      return body.run();
    } finally {
      end(call);
    }
  }

  private boolean isCutting(FencingCall on) {
    return cuts.stream()
        .anyMatch(cut -> cut.device().equals(on.device()) && cut.node().equals(on.node()));
  }

  private void end(FencingCall call) {
    lock.lock();
    try {
      cuts.remove(call);
      returned.signalAll();
    } finally {
      lock.unlock();
    }
  }
}
