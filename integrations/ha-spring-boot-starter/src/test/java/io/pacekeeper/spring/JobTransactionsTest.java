package io.pacekeeper.spring;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.jobs.status.JobStatus.Result;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

@Tag("slow")
class JobTransactionsTest {
  private static final Duration WAIT = ofSeconds(60);

  private final DriverManagerDataSource source =
      new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
  private final JdbcTemplate db = new JdbcTemplate(source);
  private final CompletableFuture<Boolean> charged = new CompletableFuture<>();
  private final CompletableFuture<Charges> service = new CompletableFuture<>();
  private final ApplicationContextRunner runner = new ApplicationContextRunner();

  @TempDir Path folder;

  @EnableTransactionManagement
  static class WithTransactions {}

  static class Charges {
    @Transactional
    public void inTransaction(Job.Body body, JobRun run) throws Exception {
      body.run(run);
    }
  }

  static class Billing {
    private final Job.Body body;

    Billing(Job.Body body) {
      this.body = body;
    }

    // Even with this choice, a run that gives up is rolled back.
    @Transactional(noRollbackFor = Exception.class)
    @HaJob(value = "billing", fixedRate = "24h", stopTimeout = "${stop}")
    public void bill(JobRun run) throws Exception {
      body.run(run);
    }
  }

  /** Pauses a job that has charged one customer, and returns the stored result. */
  private Result pauseDuring(String stopTimeout, Job.Body rest) {
    return pause(
        runner
            .withPropertyValues("stop=" + stopTimeout)
            .withBean(Billing.class, () -> new Billing(afterACharge(rest))));
  }

  private Job.Body afterACharge(Job.Body rest) {
    return run -> {
      db.update("insert into charge values (1)");
      charged.complete(true);
      rest.run(run);
    };
  }

  private void inService(Job.Body body, JobRun run) throws Exception {
    service.get().inTransaction(body, run);
  }

  private static void giveUp(JobRun run) throws IOException {
    await().atMost(WAIT).until(run::isAskedToEnd);
    throw new IOException("asked to end");
  }

  private Result pause(ApplicationContextRunner withJob) {
    db.execute("create table charge (customer int)");
    Map<String, String> stored = new HashMap<>();
    withJob
        .withConfiguration(AutoConfigurations.of(PacekeeperAutoConfiguration.class))
        .withPropertyValues("pacekeeper.standalone-folder=" + folder)
        .withUserConfiguration(WithTransactions.class)
        .withBean(
            DataSourceTransactionManager.class, () -> new DataSourceTransactionManager(source))
        .withBean(Charges.class)
        .run(context -> {
          service.complete(context.getBean(Charges.class));
          HaNode node = context.getBean(HaNode.class);
          assertThat(charged).succeedsWithin(WAIT);
          node.admin().disable("billing").applyAndWait(WAIT);
          stored.putAll(node.admin().checkpoints("billing").get(0).values());
        });
    return JobStatus.of(stored).orElseThrow().last().result();
  }

  private List<Integer> charges() {
    return db.queryForList("select customer from charge", Integer.class);
  }

  @ParameterizedTest
  @ValueSource(classes = {InterruptedException.class, IOException.class})
  void aRunThatGivesUpRollsBack(Class<? extends Exception> checked) {
    Result result =
        pauseDuring(
            "1min",
            run -> {
              await().atMost(WAIT).until(run::isAskedToEnd);
              throw checked.getConstructor().newInstance();
            });

    assertThat(charges()).isEmpty();
    assertThat(result).isEqualTo(Result.INTERRUPTED);
  }

  @Test
  void aRunThatIsInterruptedRollsBack() {
    pauseDuring("0s", run -> run.activation().timer().pause(WAIT));

    assertThat(charges()).isEmpty();
  }

  @Test
  void aRunThatReturnsEarlyAndIsNotRepeatedCommits() {
    Result result = pauseDuring("1min", run -> await().atMost(WAIT).until(run::isAskedToEnd));

    assertThat(charges()).containsExactly(1);
    assertThat(result).isEqualTo(Result.INTERRUPTED);
  }

  private Result pauseWithoutOwnTransaction(Job.Body body) {
    return pause(
        runner.withBean(Resource.class, Job.fixedRate("billing", Duration.ofDays(1), body)::build));
  }

  @Test
  void aRunThatGivesUpInAnotherBeanRollsBackThere() {
    Result result =
        pauseWithoutOwnTransaction(
            run -> inService(afterACharge(JobTransactionsTest::giveUp), run));

    assertThat(charges()).isEmpty();
    assertThat(result).isEqualTo(Result.INTERRUPTED);
  }

  @Test
  void aRunThatFailsByItselfKeepsTheRulesOfSpring() {
    pauseWithoutOwnTransaction(run ->
        inService(
            afterACharge(same -> {
              throw new IOException("declined");
            }),
            run));

    assertThat(charges()).containsExactly(1);
  }

  @Test
  void aRunThatCatchesTheExceptionOfAnotherBeanCommits() {
    Result result =
        pauseDuring(
            "1min",
            run ->
                assertThatIOException()
                    .isThrownBy(() -> inService(JobTransactionsTest::giveUp, run)));

    assertThat(charges()).containsExactly(1);
    assertThat(result).isEqualTo(Result.INTERRUPTED);
  }

  static class AsynchronousBilling {
    private final Supplier<CompletionStage<?>> work;

    AsynchronousBilling(Supplier<CompletionStage<?>> work) {
      this.work = work;
    }

    @Transactional
    @HaJob(value = "billing", fixedRate = "24h")
    public CompletionStage<?> bill() {
      return work.get();
    }
  }

  @Test
  void aTransactionCommitsWhenItsMethodReturnsAStage() {
    Supplier<CompletionStage<?>> work =
        () -> {
          db.update("insert into charge values (1)");
          charged.complete(true);
          return CompletableFuture.runAsync(
              () -> await().atMost(ofSeconds(10)).until(() -> !charges().isEmpty()));
        };

    Result result =
        pause(runner.withBean(AsynchronousBilling.class, () -> new AsynchronousBilling(work)));

    assertThat(result).isEqualTo(Result.SUCCEEDED);
  }
}
