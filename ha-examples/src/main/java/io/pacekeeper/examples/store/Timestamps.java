package io.pacekeeper.examples.store;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.annotation.Colocate;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.StartAfter;
import io.pacekeeper.api.annotation.Stop;
import java.io.IOException;
import java.time.Duration;

/** Writes the time each minute. It calls the store in its own JVM, so it follows the primary. */
@HaResource("timestamps")
@Colocate(with = "store", withRole = Role.PROMOTED)
@StartAfter(value = "store", role = Role.PROMOTED)
public class Timestamps {
  private final ReplicatedStore store;

  Timestamps(ReplicatedStore store) {
    this.store = store;
  }

  @Start
  public void start(Activation activation) {
    var _ = activation.timer().schedule(Duration.ofMinutes(1), () -> write(activation));
  }

  /** The lock makes the stop wait for a write. Later writes find their activation ended. */
  @Stop
  public synchronized void stop() {}

  private synchronized void write(Activation activation) {
    try {
      if (activation.isValid()) {
        store.append("time " + activation.timer().now());
        start(activation);
      }
    } catch (IOException | RuntimeException e) {
      activation.failed(e.toString());
    }
  }
}
