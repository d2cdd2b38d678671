package com.example.release0110;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.postgresql.PostgresCluster;
import io.pacekeeper.postgresql.PostgresNode;
import io.pacekeeper.runtime.NodeBuilder;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/** The part of the program that needs PostgreSQL. Each public method takes an empty database. */
public final class Database {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private Database() {}

  /** The first attempt of a job fails before its commit, so only the second has an effect. */
  public static void billExactlyOnce(String url) throws SQLException, InterruptedException {
    Job.Body bill =
        run -> {
          try (Connection db = DriverManager.getConnection(url);
              Statement sql = db.createStatement()) {
            db.setAutoCommit(false);
            run.complete(db);
            sql.execute("insert into charge values (" + run.attempt() + ")");
            if (run.attempt() == 1) {
              throw new IOException("the bank does not answer");
            }
            db.commit();
          }
        };
    Job billing =
        Job.fixedRate("billing", Duration.ofDays(1), bill)
            .exactlyOnce(true)
            .retries(1)
            .retryDelay(Duration.ofSeconds(1));
    try (Connection db = DriverManager.getConnection(url);
        Statement sql = db.createStatement()) {
      sql.execute("create table charge (attempt int)");
      try (HaNode node = node(url).resource(billing.build()).join()) {
        assertThat(node.awaitActive("billing", MINUTE)).isTrue();
        await()
            .atMost(MINUTE)
            .until(
                () ->
                    JobsTest.status(node.admin(), "billing")
                        .map(JobStatus::lastSuccess)
                        .isPresent());
      }
      ResultSet attempts = sql.executeQuery("select array_agg(attempt)::text from charge");
      attempts.next();
      assertThat(attempts.getString(1)).isEqualTo("{2}");
    }
  }

  /** A service's checkpoints are committed and rolled back with its transactions. */
  public static void saveCheckpointsInTransactions(String url) throws InterruptedException {
    Resource.Opener importer =
        activation -> {
          try (Connection db = DriverManager.getConnection(url)) {
            db.setAutoCommit(false);
            activation.checkpoints().in(db).save("offset", "7");
            db.commit();
            activation.checkpoints().in(db).save("offset", "8");
            db.rollback();
          }
          return () -> {};
        };
    Resource resource = Resource.whileOpen("importer", importer).checkpoints().build();
    try (HaNode node = node(url).resource(resource).join();
        PostgresCluster client = PostgresCluster.connect(url, "shop")) {
      assertThat(node.awaitActive("importer", MINUTE)).isTrue();
      assertThat(client.admin().checkpoints("importer").get(0).values())
          .isEqualTo(Map.of("offset", "7"));
    }
  }

  /** A client that starts before its cluster finds a service, and stops it. */
  public static void followAServiceFromAClient(String url) {
    AtomicReference<Map<String, String>> heard = new AtomicReference<>();
    try (PostgresCluster client = PostgresCluster.start(url, "shop")) {
      client.addListener(
          "ledger", now -> heard.set(now.active().map(ActiveInstance::published).orElse(null)));
      try (HaNode node = node(url).resource(new Ledger()).join()) {
        await().atMost(MINUTE).until(() -> Ledger.ADDRESS.equals(heard.get()));
        assertThat(client.locate("ledger").active()).map(ActiveInstance::node).hasValue("node1");

        client.admin().disable("ledger").applyAndWait(MINUTE);

        assertThat(node.isActive("ledger")).isFalse();
        await().atMost(MINUTE).until(() -> heard.get() == null);
      }
    }
  }

  private static NodeBuilder<?> node(String url) {
    return PostgresNode.builder(url)
        .cluster("shop")
        .node("node1")
        .companion(Companion.OFF)
        .shutdownHook(false);
  }
}
