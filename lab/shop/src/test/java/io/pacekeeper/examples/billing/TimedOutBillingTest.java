package io.pacekeeper.examples.billing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobStatus.Result;
import io.pacekeeper.programs.PostgresServer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

/** A job with {@code exactlyOnce} swallows the interrupt of its timeout, on a pool of one. */
@Tag("slow")
class TimedOutBillingTest {
  @EnableTransactionManagement
  static class Billing {
    private final JdbcTemplate db;

    Billing(JdbcTemplate db) {
      this.db = db;
    }

    @Transactional
    @HaJob(
        value = "billing",
        fixedDelay = "24h",
        exactlyOnce = true,
        timeout = "3s",
        retries = 1,
        retryDelay = "1s")
    public void bill(JobRun run) {
      db.update("insert into charge values (1)");
      try {
        new CountDownLatch(run.attempt() == 1 ? 1 : 0).await();
        db.update("insert into charge values (2)");
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @Test
  void itsHalfIsRolledBackAndItsRetryCommitsTheWhole() throws Exception {
    assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");
    try (PostgresServer database = new PostgresServer();
        HikariDataSource pool = new HikariDataSource();
        var context = new AnnotationConfigApplicationContext()) {
      database.query("create table charge (customer integer)");
      pool.setJdbcUrl(database.url());
      pool.setMaximumPoolSize(1);
      Map<String, Object> settings =
          Map.of(
              "pacekeeper.store", database.url(),
              "pacekeeper.cluster", "shop",
              "pacekeeper.node", "one",
              "pacekeeper.companion", "off",
              "pacekeeper.warmup", "false");
      context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("it", settings));
      context.registerBean(JdbcTemplate.class, () -> new JdbcTemplate(pool));
      context.registerBean(JdbcTransactionManager.class, () -> new JdbcTransactionManager(pool));
      context.register(
          Billing.class, Class.forName("io.pacekeeper.spring.PacekeeperAutoConfiguration"));
      context.refresh();
      HaNode node = context.getBean(HaNode.class);

      List<JobLedger.Entry> runs =
          await()
              .atMost(Duration.ofMinutes(1))
              .ignoreExceptions()
              .until(
                  () ->
                      JobLedger.of(node.admin().checkpoints("billing").getFirst())
                          .orElseThrow()
                          .runs(),
                  all -> all.getFirst().result() == Result.SUCCEEDED);

      assertThat(runs.getLast().causes().getFirst()).contains("it timed out", "raise timeout");
      assertThat(database.query("table charge")).containsExactly("1", "2");
    }
  }
}
