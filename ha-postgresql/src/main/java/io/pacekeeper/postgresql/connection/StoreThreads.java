package io.pacekeeper.postgresql.connection;

/** Starts the threads of the store. */
@FunctionalInterface
public interface StoreThreads {
  StoreThreads DAEMONS =
      (purpose, work) -> {
        Thread.ofPlatform().name("ha-postgresql-" + purpose).daemon().start(work);
      };

  void start(String purpose, Runnable work);
}
