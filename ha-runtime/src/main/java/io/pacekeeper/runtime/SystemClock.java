package io.pacekeeper.runtime;

import io.pacekeeper.core.controller.Moment;
import java.time.Instant;

/** The clocks of the operating system. */
enum SystemClock implements Clock {
  INSTANCE;

  @Override
  public Moment now() {
    return new Moment(nanoTime(), Instant.now());
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }
}
