package io.pacekeeper.runtime.fencing;

import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.core.fencing.FencingCall;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Keeps a fencing device's {@code on} from overtaking an earlier {@code off} for the same host. An
 * {@code off} that times out is interrupted, but may keep running. If it took effect after the
 * {@code on}, the host would stay off without a warning. So the {@code on} waits until the {@code
 * off} has returned.
 */
final class RunningCuts {
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition returned = lock.newCondition();
  private final List<FencingCall> cuts = new ArrayList<>();

  /**
   * Runs a call of the fencing device. An {@code on} first waits until all calls that switch the
   * same host off have returned. The timeout of the {@code on} interrupts that wait.
   */
  FencingResult inTurn(FencingCall call, DeviceCalls.Body body) throws Exception {
    // If this call has already timed out, its thread is interrupted, and this line throws. That
    // keeps a delayed "off" from beginning after a later "on".
    lock.lockInterruptibly();
    try {
      while (call.action() == FencingAction.ON && isCutting(call)) {
        returned.await();
        // A wait that is both interrupted and signalled may return normally.
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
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
