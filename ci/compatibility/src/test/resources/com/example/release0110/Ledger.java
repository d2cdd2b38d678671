package com.example.release0110;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Location;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import java.util.Map;

/** An annotated service that publishes its address, and can start again after its stop. */
@HaResource(value = "ledger", stickiness = 200)
@Location(node = "node1", score = 100)
public class Ledger {
  static final Map<String, String> ADDRESS = Map.of("address", "ledger.example.com:8080");

  private volatile boolean open;
  private volatile boolean damaged;

  @Start(timeout = "30s")
  public void start(Activation activation) {
    ADDRESS.forEach(activation::publish);
    damaged = false;
    open = true;
  }

  @Stop(timeout = "4s")
  public void stop() {
    open = false;
  }

  @Monitor(interval = "2s")
  public boolean works() {
    return open && !damaged;
  }

  boolean isOpen() {
    return open;
  }

  void damage() {
    damaged = true;
  }
}
