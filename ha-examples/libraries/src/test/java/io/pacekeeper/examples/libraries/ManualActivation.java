package io.pacekeeper.examples.libraries;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Role;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.function.Executable;

/** An activation that the test ends. */
final class ManualActivation implements Activation {
  private static final Duration STOP_BUDGET = Duration.ofSeconds(5);
  private static final Duration LONG = Duration.ofDays(1);

  private volatile Duration untilForcedStop = LONG;
  private volatile Long stopEndsNanos;
  private volatile String failure;

  /** Begins a stop as for a move. */
  void beginStop(Duration timeLeft) {
    stopEndsNanos = System.nanoTime() + timeLeft.toNanos();
  }

  /** Runs a stop as when the lease is ending, and fails if it exceeds the stop budget. */
  void forceStop(Executable stop) {
    untilForcedStop = Duration.ZERO;
    beginStop(STOP_BUDGET);
    assertTimeoutPreemptively(STOP_BUDGET, stop);
  }

  String failure() {
    return failure;
  }

  @Override
  public String resource() {
    return "tested";
  }

  @Override
  public int instance() {
    return 0;
  }

  @Override
  public Role role() {
    return Role.STARTED;
  }

  @Override
  public String reason() {
    return "the test starts it";
  }

  @Override
  public long fencingToken() {
    return 1;
  }

  @Override
  public boolean isValid() {
    return stopEndsNanos == null;
  }

  @Override
  public void requireValid() {
    throw new UnsupportedOperationException();
  }

  @Override
  public Duration remaining() {
    return isValid() ? LONG : Duration.ZERO;
  }

  @Override
  public Duration untilForcedStop() {
    return untilForcedStop;
  }

  @Override
  public Optional<Duration> stopTimeLeft() {
    return Optional.ofNullable(stopEndsNanos)
        .map(end -> Duration.ofNanos(Math.max(0, end - System.nanoTime())));
  }

  @Override
  public void onRevoked(Runnable action) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void promotionScore(int score) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void failed(String reason) {
    failure = reason;
  }
}
