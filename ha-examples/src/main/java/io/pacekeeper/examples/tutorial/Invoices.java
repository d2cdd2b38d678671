package io.pacekeeper.examples.tutorial;

import io.pacekeeper.api.annotation.Colocate;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.StartAfter;
import io.pacekeeper.api.annotation.Stop;

/** Writes invoices, and needs an open ledger in its own JVM for that. */
@HaResource("invoices")
@Colocate(with = "ledger")
@StartAfter("ledger")
public class Invoices {
  private final String node;
  private final Ledger ledger;

  public Invoices(String node, Ledger ledger) {
    this.node = node;
    this.ledger = ledger;
  }

  @Start
  public void start() {
    if (!ledger.isOpen()) {
      throw new IllegalStateException("the ledger is not open on " + node);
    }
    System.out.println(node + ": invoices started");
  }

  @Stop
  public void stop() {
    System.out.println(node + ": invoices stopped");
  }
}
