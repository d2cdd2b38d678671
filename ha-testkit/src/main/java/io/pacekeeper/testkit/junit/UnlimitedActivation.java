package io.pacekeeper.testkit.junit;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.runtime.operation.SystemTimer;
import java.time.Duration;

/** A permission that never ends, for an agent without a cluster. */
record UnlimitedActivation(long fencingToken, Checkpoints checkpoints) implements Activation {
  private static final ServiceTimer TIMER =
      new SystemTimer("tested", Duration.ofSeconds(1), Thread::start);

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
  public boolean isValid() {
    return true;
  }

  @Override
  public void requireValid() {
    // It is always valid.
  }

  @Override
  public Duration remaining() {
    return Duration.ofDays(1);
  }

  @Override
  public ServiceTimer timer() {
    return TIMER;
  }

  @Override
  public void onRevoked(Runnable action) {
    // It is never revoked.
  }

  @Override
  public void promotionScore(int score) {
    // Nobody is promoted.
  }

  @Override
  public void failed(String reason) {
    // Nobody recovers it.
  }

  @Override
  public void publish(String key, String value) {
    // Nobody reads it.
  }

  @Override
  public void release() {
    // Nobody else takes it.
  }
}
