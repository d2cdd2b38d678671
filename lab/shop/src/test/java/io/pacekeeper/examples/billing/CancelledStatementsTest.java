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
import io.pacekeeper.programs.TcpProxy;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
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
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** The timeout of a run cancels its statement on PostgreSQL, without code of the application. */
@Tag("slow")
class CancelledStatementsTest {
  @AutoClose private final HikariDataSource pool = new HikariDataSource();

  @TempDir Path folder;

  private DataSourceTransactionManager transactions;
  private TcpProxy network;
  private String options = "";
  private List<String> charged;

  /** Without a budget, the timeout alone prevents the commit. */
  private boolean budget = true;

  /** Returns what a transaction throws in a job with a short timeout. */
  private Throwable thrownBy(DataSource source, Runnable work) throws Exception {
    assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");
    transactions = new DataSourceTransactionManager(source);
    TransactionTemplate template = new TransactionTemplate(transactions);
    CompletableFuture<Throwable> thrown = new CompletableFuture<>();
    Job job =
        Job.fixedRate(
                "report",
                ofMinutes(60),
                run ->
                    thrown.complete(
                        catchThrowable(() -> template.executeWithoutResult(status -> work.run()))))
            .makesUpForEarlier(budget)
            .timeout(ofSeconds(2));
    try (PostgresServer database = new PostgresServer();
        TcpProxy proxy = new TcpProxy(database.address())) {
      network = proxy;
      database.query("create table charge (customer integer)");
      pool.setJdbcUrl(database.url().replace(database.address(), proxy.connectString()) + options);
      pool.setMinimumIdle(0);
      pool.getConnection().close();
      try (var application =
          OneJob.start(folder, job, DataSourceTransactionManager.class, transactions)) {
        try {
          return thrown.get(20, TimeUnit.SECONDS);
        } finally {
          charged = database.query("table charge");
          proxy.cut();
        }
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

  @ParameterizedTest
  @ValueSource(strings = {"never", "always"})
  void theCommitFailsIfTheRunHasSwallowedTheCancellation(String autosave) throws Exception {
    options = "&autosave=" + autosave;
    Runnable careless =
        () -> {
          sql("insert into charge values (1)");
          assertThatThrownBy(() -> sql("select pg_sleep(15)"));
        };

    assertThat(thrownBy(pool, careless)).hasMessageContaining("cannot commit");
    assertThat(charged).isEmpty();
  }

  @Test
  void theCommitFailsIfASavepointHasUndoneTheCancellation() throws Exception {
    Runnable careless =
        () -> {
          sql("insert into charge values (1)");
          TransactionTemplate nested = new TransactionTemplate(transactions);
          nested.setPropagationBehavior(TransactionDefinition.PROPAGATION_NESTED);
          assertThatThrownBy(() -> nested.executeWithoutResult(it -> sql("select pg_sleep(15)")));
        };

    assertThat(thrownBy(pool, careless)).hasMessageContaining("cannot commit");
    assertThat(charged).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"insert into charge", "COMMIT"})
  void aConnectionThatWasDroppedInSilenceIsClosed(String during) throws Exception {
    Runnable work =
        () -> {
          network.loseRequestsFrom(during);
          sql("insert into charge values (1)");
        };

    assertThat(thrownBy(pool, work)).isNotNull();
    assertThat(charged).isEmpty();
  }

  @Test
  void aTransactionThatWasBetweenStatementsCommitsIfTheTimeoutIsABudget() throws Exception {
    Runnable deaf =
        () -> {
          sql("insert into charge values (1)");
          outlastTheTimeout();
        };

    assertThat(thrownBy(pool, deaf)).isNull();
    assertThat(charged).containsExactly("1");
  }

  @Test
  void otherwiseItIsRolledBackAlthoughItIsNotOfTheJobsMethod() throws Exception {
    budget = false;
    Runnable swallowing =
        () -> {
          sql("insert into charge values (1)");
          var _ = catchThrowable(new CountDownLatch(1)::await);
        };

    assertThat(thrownBy(pool, swallowing)).hasMessageContaining("raise timeout");
    assertThat(charged).isEmpty();
  }

  private void sql(String statement) {
    new JdbcTemplate(pool).execute(statement);
  }

  /** Lasts longer than a statement may hang after the interrupt. */
  private static void outlastTheTimeout() {
    new CompletableFuture<Boolean>().completeOnTimeout(true, 8, TimeUnit.SECONDS).join();
  }
}
