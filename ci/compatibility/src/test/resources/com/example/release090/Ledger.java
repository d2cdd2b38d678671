package com.example.release090;

import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;

/** An annotated service that is open from its start to its stop, and can then start again. */
@HaResource("ledger")
public class Ledger {
  private volatile boolean open;
  private volatile boolean damaged;

  @Start
  public void open() {
    damaged = false;
    open = true;
  }

  @Stop
  public void close() {
    open = false;
  }

  @Monitor(interval = "10s")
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
