package io.pacekeeper.benchmarks.jobs;

import io.pacekeeper.benchmarks.failover.PostgresStore;
import io.pacekeeper.benchmarks.failover.Waits;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.StoreSettings;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;

/**
 * Counts at the server what nodes at rest send. Each node shares a login with its companion. A
 * request of two statements counts twice, and those inside functions do not count.
 */
record IdleStatements(PostgresStore store, Fleet fleet) {
  private static final int WINDOW_SECONDS = 60;

  static final String HEADER = "| | jobs | statements a second, by node |";

  /** Returns the cells of a row. */
  String measure(int jobs) throws Exception {
    PostgresServer server = store.server();
    server.query("alter system set shared_preload_libraries = pg_stat_statements");
    server.stop();
    server.start();
    server.query("create extension pg_stat_statements");
    fleet.complete();
    awaitRest(jobs);

    server.query("select pg_stat_statements_reset()");
    long begun = System.nanoTime();
    TimeUnit.SECONDS.sleep(WINDOW_SECONDS);
    StringJoiner rates = new StringJoiner(", ");
    for (String node : Fleet.NAMES) {
      String calls =
          server
              .query(
                  "select coalesce(sum(calls), 0) from pg_stat_statements where userid = '%s'::regrole"
                      .formatted(node))
              .get(0);
      double rate = Long.parseLong(calls) * 1e9 / (System.nanoTime() - begun);
      if (rate == 0 || !fleet.jvm(node).isAlive()) {
        throw new IllegalStateException(node + " has ended, or has sent nothing");
      }
      rates.add(String.format(Locale.ROOT, "%.2f%s", rate, node.equals(store.dc()) ? " (DC)" : ""));
    }
    return jobs + " | " + rates;
  }

  private void awaitRest(int jobs) throws Exception {
    try (ClusterClient client =
        new StoreSettings(store.connectString(), null, null, null, null, Map.of()).connect()) {
      Waits.await(
          jobs + " jobs at rest",
          () ->
              store.staysQuiet(Duration.ofSeconds(3))
                  && client.status().resources().stream()
                          .filter(job -> !job.active().isEmpty())
                          .count()
                      == jobs);
    }
  }
}
