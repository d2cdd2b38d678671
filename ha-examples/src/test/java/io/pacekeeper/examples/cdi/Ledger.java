package io.pacekeeper.examples.cdi;

import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** A service that is a bean. The node gets the container's proxy of it. */
@ApplicationScoped
@HaResource("ledger")
public class Ledger {
  @Inject WeldTest.Journal journal;

  @Start
  @WeldTest.Audited
  public void open() {
    journal.write("open");
  }

  @Stop
  public void close() {
    journal.write("closed");
  }

  @PreDestroy
  void destroy() {
    journal.write("destroyed");
  }
}
