package com.example.release030;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.api.annotation.Ticket;

/** Services whose annotated methods are those of an interface. None of them is public. */
interface Service {
  @Start
  default void start(Activation activation) {}

  @Stop
  default void stop() {}

  @HaResource("ledger")
  final class Ledger implements Service {}

  @HaResource("till")
  @Ticket("site")
  final class Till implements Service {}

  @HaResource("broken")
  final class Broken implements Service {
    @Override
    public void start(Activation activation) {
      throw new IllegalStateException("the database is away");
    }
  }
}
