package io.pacekeeper.examples.tutorial;

import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import java.nio.file.Files;
import java.nio.file.Path;

/** Keeps the books. */
@HaResource("ledger")
public class Ledger {
  private final String node;
  private volatile boolean open;

  public Ledger(String node) {
    this.node = node;
  }

  @Start
  public void start() {
    open = true;
    System.out.println(node + ": ledger started");
  }

  @Stop
  public void stop() {
    open = false;
    System.out.println(node + ": ledger stopped");
  }

  /** A real monitor would try a query. This one fails while a certain file exists. */
  @Monitor(interval = "2s")
  public boolean works() {
    return !Files.exists(Path.of(node + ".broken"));
  }

  public boolean isOpen() {
    return open;
  }
}
