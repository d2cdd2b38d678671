package com.example.release020;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.MultipleActive;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.MigrateFrom;
import io.pacekeeper.api.annotation.MigrateTo;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;

/** A service that takes its state along when it moves, and publishes it. */
@HaResource(value = "basket", multipleActive = MultipleActive.BLOCK)
public class Basket {
  private byte moves;

  @Start(timeout = "1min 30s")
  public void start(Activation activation) {
    activation.publish("moves", Byte.toString(moves));
  }

  @Stop
  public void stop() {
    moves = 0;
  }

  @MigrateTo
  public byte[] pack() {
    return new byte[] {moves};
  }

  @MigrateFrom
  public void unpack(Activation activation, byte[] state) {
    moves = (byte) (state[0] + 1);
    start(activation);
  }
}
