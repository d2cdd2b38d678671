package io.pacekeeper.testkit;

import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.FencingTarget;
import io.pacekeeper.api.fencing.PowerState;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A fencing device for tests that does what the test tells it to. By default, every call succeeds.
 *
 * <pre>{@code
 * ScriptedFencingDevice power = new ScriptedFencingDevice().next(Course.FAIL, Course.SUCCEED);
 * // ... let the cluster fence node2 ...
 * assertThat(power.calls()).containsExactly("REBOOT node2 node2", "REBOOT node2 node2");
 * }</pre>
 *
 * <p>Thread-safe.
 */
public final class ScriptedFencingDevice implements FencingDevice {
  /** How a call behaves. */
  public enum Course {
    /** Does what was asked, and reports success. */
    SUCCEED,
    /** Does nothing, and reports a failure. */
    FAIL,
    /** Throws an exception. */
    THROW,
    /** Does nothing, and reports that the outcome is unknown. */
    BE_UNSURE,
    /** Blocks until interrupted or {@linkplain #release released}, then fails. */
    HANG,
    /** Blocks until {@linkplain #release released}, ignoring interrupts, then fails. */
    HANG_ON,
    /** Does nothing, but reports success. */
    LIE
  }

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition released = lock.newCondition();

  /** Guarded by the lock, as everything below. */
  private final Deque<Course> script = new ArrayDeque<>();

  private final List<String> calls = new ArrayList<>();
  private final Set<String> off = new HashSet<>();
  private Course otherwise = Course.SUCCEED;
  private Consumer<? super String> switchedOff = node -> {};
  private int releases;

  /** Creates a device whose calls succeed. */
  public ScriptedFencingDevice() {}

  /** Sets how the next calls behave, in order. Monitors do not count as calls. */
  public ScriptedFencingDevice next(Course... courses) {
    return locked(() -> {
      script.addAll(Arrays.asList(courses));
      return this;
    });
  }

  /** Sets how all other calls behave, and all monitors. */
  public ScriptedFencingDevice always(Course course) {
    return locked(() -> {
      otherwise = course;
      return this;
    });
  }

  /**
   * Sets an action that gets the name of each node whose host loses power, in the thread of the
   * call.
   */
  public ScriptedFencingDevice whenSwitchedOff(Consumer<? super String> action) {
    return locked(() -> {
      switchedOff = action;
      return this;
    });
  }

  /** Ends all calls that hang now. */
  public void release() {
    locked(() -> {
      releases++;
      released.signalAll();
      return this;
    });
  }

  /** Returns the calls so far, each as {@code action node port}. */
  public List<String> calls() {
    return locked(() -> List.copyOf(calls));
  }

  /**
   * Returns whether a node's host is off. The default fencing action is a reboot, which leaves the
   * host on.
   */
  public boolean isOff(String node) {
    return locked(() -> off.contains(node));
  }

  @Override
  public FencingResult off(FencingTarget target) {
    return perform(FencingAction.OFF, target);
  }

  @Override
  public FencingResult reboot(FencingTarget target) {
    return perform(FencingAction.REBOOT, target);
  }

  @Override
  public FencingResult on(FencingTarget target) {
    return perform(FencingAction.ON, target);
  }

  @Override
  public PowerState status(FencingTarget target) {
    return isOff(target.node()) ? PowerState.OFF : PowerState.ON;
  }

  @Override
  public FencingResult monitor(Duration timeout) {
    return result(locked(() -> otherwise), () -> {});
  }

  private FencingResult perform(FencingAction action, FencingTarget target) {
    Course course =
        locked(() -> {
          calls.add(action + " " + target.node() + " " + target.port());
          Course planned = script.poll();
          return planned == null ? otherwise : planned;
        });
    return result(course, () -> switchPower(action, target.node()));
  }

  private FencingResult result(Course course, Runnable action) {
    switch (course) {
      case SUCCEED -> action.run();
      case HANG, HANG_ON -> hang(course == Course.HANG);
      case THROW -> throw new IllegalStateException("it was told to throw");
      case FAIL, BE_UNSURE, LIE -> {}
    }
    return switch (course) {
      case SUCCEED, LIE -> FencingResult.succeeded();
      case BE_UNSURE -> FencingResult.unknown("it was told to be unsure");
      default -> FencingResult.failed("it was told to fail");
    };
  }

  private void switchPower(FencingAction action, String node) {
    Consumer<? super String> told =
        locked(() -> {
          if (action == FencingAction.OFF) {
            off.add(node);
          } else {
            off.remove(node);
          }
          return switchedOff;
        });
    if (action != FencingAction.ON) {
      told.accept(node);
    }
  }

  private void hang(boolean heedsInterrupts) {
    boolean interrupted = false;
    lock.lock();
    try {
      int before = releases;
      while (releases == before) {
        try {
          released.await();
        } catch (InterruptedException e) {
          interrupted = true;
          if (heedsInterrupts) {
            break;
          }
        }
      }
    } finally {
      lock.unlock();
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private <T> T locked(Supplier<T> body) {
    lock.lock();
    try {
      return body.get();
    } finally {
      lock.unlock();
    }
  }
}
