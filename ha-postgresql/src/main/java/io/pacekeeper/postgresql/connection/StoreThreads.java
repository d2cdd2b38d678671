package io.pacekeeper.postgresql.connection;

/** Starts the threads of the store. */
@FunctionalInterface
public interface StoreThreads {
  StoreThreads DAEMONS =
      (purpose, work) -> {
        Thread thread = new Thread(work, "ha-postgresql-" + purpose);
        thread.setDaemon(true);
        thread.start();
      };

  void start(String purpose, Runnable work);
}
