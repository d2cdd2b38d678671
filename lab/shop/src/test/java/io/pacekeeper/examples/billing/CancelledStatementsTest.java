package io.pacekeeper.examples.billing;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.programs.PostgresServer;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.transaction.support.TransactionTemplate;

/** The timeout of a run cancels its statement on PostgreSQL, without code of the application. */
@Tag("slow")
class CancelledStatementsTest {
  @AutoClose private final HikariDataSource pool = new HikariDataSource();

  @TempDir Path folder;

  /** Returns what a transaction throws in a job with a short timeout. */
  private Throwable thrownBy(DataSource source, Runnable work) throws Exception {
    assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");
    DataSourceTransactionManager transactions = new DataSourceTransactionManager(source);
    TransactionTemplate template = new TransactionTemplate(transactions);
    CompletableFuture<Throwable> thrown = new CompletableFuture<>();
    Job job =
        Job.fixedRate(
                "report",
                ofMinutes(60),
                run ->
                    thrown.complete(
                        catchThrowable(() -> template.executeWithoutResult(status -> work.run()))))
            .timeout(ofSeconds(2));
    try (PostgresServer database = new PostgresServer()) {
      pool.setJdbcUrl(database.url());
      pool.getConnection().close();
      try (var application =
          OneJob.start(folder, job, DataSourceTransactionManager.class, transactions)) {
        return thrown.get(1, TimeUnit.MINUTES);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSlowStatementIsCancelled(boolean lazy) throws Exception {
    DataSource source = lazy ? new LazyConnectionDataSourceProxy(pool) : pool;

    assertThat(thrownBy(source, () -> new JdbcTemplate(source).execute("select pg_sleep(15)")))
        .hasMessageContaining("canceling statement");
  }

  @Test
  void aLazyTransactionWithoutAStatementGetsNoConnection() throws Exception {
    Runnable deaf =
        () -> {
          outlastTheTimeout();
          assertThat(pool.getHikariPoolMXBean().getActiveConnections()).isZero();
        };

    assertThat(thrownBy(new LazyConnectionDataSourceProxy(pool), deaf)).isNull();
  }

  @Test
  void theCommitFailsIfTheRunHasSwallowedTheCancellation() throws Exception {
    Runnable careless =
        () -> assertThatThrownBy(() -> new JdbcTemplate(pool).execute("select pg_sleep(15)"));

    assertThat(thrownBy(pool, careless)).hasMessageContaining("cannot commit");
  }

  @Test
  void aTransactionThatWasBetweenStatementsCommits() throws Exception {
    assertThat(
            thrownBy(
                pool,
                () -> {
                  new JdbcTemplate(pool).execute("create table charge ()");
                  outlastTheTimeout();
                }))
        .isNull();
  }

  private static void outlastTheTimeout() {
    new CompletableFuture<Boolean>().completeOnTimeout(true, 4, TimeUnit.SECONDS).join();
  }
}
