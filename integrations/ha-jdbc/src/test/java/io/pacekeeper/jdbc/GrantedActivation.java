package io.pacekeeper.jdbc;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Role;
import java.time.Duration;
import java.util.OptionalInt;

/** An activation that believes itself valid, whatever came after it. */
record GrantedActivation(
    String resource, int instance, OptionalInt declaredInstances, Role role, long fencingToken)
    implements Activation {
  @Override
  public String reason() {
    return "a test";
  }

  @Override
  public boolean isValid() {
    return true;
  }

  @Override
  public void requireValid() {}

  @Override
  public Duration remaining() {
    return Duration.ofDays(1);
  }

  @Override
  public void onRevoked(Runnable action) {}

  @Override
  public void promotionScore(int score) {}

  @Override
  public void failed(String reason) {}
}
