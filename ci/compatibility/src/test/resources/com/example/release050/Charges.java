package com.example.release050;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.postgresql.PostgresCluster;
import io.pacekeeper.postgresql.PostgresNode;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;

/** A node and a tool on PostgreSQL, with a job and a service that work in transactions. */
public final class Charges {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final String url;

  private Charges(String url) {
    this.url = url;
  }

  /** Runs them in an empty database. */
  public static void runOn(String url) throws InterruptedException {
    Charges charges = new Charges(url);
    Job billing = Job.fixedRate("billing", Duration.ofDays(1), charges::bill).exactlyOnce(true);
    try (HaNode node =
            PostgresNode.builder(url)
                .properties(() -> Map.of("sslmode", "disable"))
                .sessionTimeout(Duration.ofSeconds(10))
                .cluster("shop")
                .node("node1")
                .companion(Companion.OFF)
                .shutdownHook(false)
                .startupDelay(Duration.ZERO)
                .resource(billing.build())
                .resource(Resource.whileOpen("importer", charges::open).build().withTransactions())
                .join();
        PostgresCluster tool = PostgresCluster.connect(url, "shop")) {
      assertThat(node.awaitActive("importer", MINUTE)).isTrue();
      await()
          .atMost(MINUTE)
          .ignoreExceptions()
          .until(() -> JobStatus.of(saved(tool, "billing")).orElseThrow().lastSuccess() != null);

      assertThat(saved(tool, "billing")).containsEntry("customer", "ann");
      assertThat(saved(tool, "importer")).isEqualTo(Map.of("offset", "7"));
      assertThat(tool.explain("billing").assignedTo()).isEqualTo("node1");
      assertThat(tool.status().resources()).hasSize(2);
    }
  }

  private static Map<String, String> saved(PostgresCluster tool, String resource) {
    return tool.admin().checkpoints(resource).get(0).values();
  }

  private void bill(JobRun run) throws SQLException {
    try (Connection db = DriverManager.getConnection(url);
        JobRun.Registration abort = run.onCancel(() -> db.abort(Runnable::run))) {
      db.setAutoCommit(false);
      run.complete(db);
      run.activation().checkpoints().save("customer", "ann");
      db.commit();
    }
  }

  private AutoCloseable open(Activation activation) throws SQLException {
    try (Connection db = DriverManager.getConnection(url)) {
      db.setAutoCommit(false);
      activation.checkpoints().in(db).save("offset", "7");
      db.commit();
      activation.checkpoints().in(db).save("offset", "8");
      db.rollback();
    }
    return () -> {};
  }
}
