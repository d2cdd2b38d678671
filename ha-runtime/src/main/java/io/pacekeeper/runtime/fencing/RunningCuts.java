package io.pacekeeper.runtime.fencing;

import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.core.fencing.FencingCall;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Delays a fencing device's {@code on} until all running calls that switch the same host off have
 * returned. An {@code off} that has timed out may ignore its interrupt. If it took effect after a
 * successful {@code on}, the host would stay off without a warning.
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
    // Lock interruptibly: an "off" that has already timed out must not begin, because a later "on"
    // may have run in the meantime.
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
