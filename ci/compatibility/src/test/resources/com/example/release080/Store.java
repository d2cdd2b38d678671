package com.example.release080;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.Role;
import java.time.Duration;

/** A service with a primary. */
final class Store implements ResourceAgent {
  static Resource monitoredAs(Role role) {
    return Resource.of("store", Store::new)
        .monitor(Duration.ofSeconds(2), Duration.ofSeconds(1), OnFail.RESTART, role)
        .promotable(clone -> clone.max(3))
        .build();
  }

  @Override
  public void start(Activation activation) {
    activation.promotionScore(1);
  }

  @Override
  public void promote(Activation activation) {
    activation.requireValid();
  }

  @Override
  public void demote() {
    // It follows again.
  }

  @Override
  public void stop() {
    // There is nothing to close.
  }

  @Override
  public boolean monitor() {
    return true;
  }
}
