package io.pacekeeper.testkit.sickness;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ResourceAgent;

/** A promotable service that never fails. */
final class QuietAgent implements ResourceAgent {
  @Override
  public void start(Activation activation) {}

  @Override
  public void stop() {}

  @Override
  public void promote(Activation activation) {}

  @Override
  public void demote() {}
}
