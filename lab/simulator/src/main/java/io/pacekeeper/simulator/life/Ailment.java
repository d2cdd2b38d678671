package io.pacekeeper.simulator.life;

import io.pacekeeper.simulator.cluster.ServiceBehaviour.Course;
import java.time.Duration;

/** What the monitor of a sick service does. The start of that service succeeds. */
enum Ailment {
  FAILS,
  HANGS,
  /** The monitor hangs, and ignores its interrupt. */
  DEAF;

  Course course() {
    Duration time = this == FAILS ? Duration.ofMillis(10) : Duration.ofMinutes(2);
    return new Course(time.toNanos(), "it is sick", this != DEAF);
  }
}
