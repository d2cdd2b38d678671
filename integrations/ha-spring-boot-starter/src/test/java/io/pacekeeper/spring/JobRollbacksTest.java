package io.pacekeeper.spring;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.jobs.status.JobStatus.Result;
import io.pacekeeper.testkit.junit.TestCluster;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.RollbackOn;
import org.springframework.transaction.annotation.Transactional;

/** A job charges a customer in a transaction, and then ends without a success. */
@Tag("slow")
class JobRollbacksTest {
  @RegisterExtension final Contexts contexts = new Contexts();

  private final DriverManagerDataSource source =
      new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
  private final JdbcTemplate db = new JdbcTemplate(source);

  @EnableTransactionManagement
  static class WithTransactions {}

  @EnableTransactionManagement(rollbackOn = RollbackOn.ALL_EXCEPTIONS)
  static class WithAllRollbacks {}

  abstract static class Charges {
    @Autowired JdbcTemplate db;

    /** Throws a checked exception that it does not declare, as Kotlin does. */
    @SuppressWarnings("unchecked")
    <T extends Exception> void chargeAndFail() throws T {
      db.update("insert into charge values (1)");
      throw (T) new IOException("a file is missing");
    }
  }

  static class Plain extends Charges {
    @Transactional
    @HaJob(value = "billing", fixedRate = "24h")
    public void bill() throws IOException {
      chargeAndFail();
    }
  }

  static class PlainOfJakarta extends Charges {
    @jakarta.transaction.Transactional
    @HaJob(value = "billing", fixedRate = "24h")
    public void bill() throws IOException {
      chargeAndFail();
    }
  }

  static class RollsBack extends Plain {
    @Transactional(rollbackFor = Exception.class)
    @Override
    public void bill() throws IOException {
      chargeAndFail();
    }
  }

  static class RollsBackWithJakarta extends PlainOfJakarta {
    @jakarta.transaction.Transactional(rollbackOn = Exception.class)
    @Override
    public void bill() throws IOException {
      chargeAndFail();
    }
  }

  static class Undeclared extends Plain {
    @Override
    public void bill() {
      chargeAndFail();
    }
  }

  static class Interruptible extends Charges {
    @Transactional
    @HaJob(value = "billing", fixedRate = "24h")
    public void bill() throws InterruptedException {
      chargeAndFail();
    }
  }

  static class Outbox extends Plain {
    @Transactional(noRollbackFor = IOException.class)
    @Override
    public void bill() {
      chargeAndFail();
    }
  }

  static class RollsBackForOthers extends Charges {
    @Transactional(rollbackFor = SQLException.class)
    @HaJob(value = "billing", fixedRate = "24h")
    public void bill() throws SQLException, IOException {
      chargeAndFail();
    }
  }

  static class ThrowsAnything extends Charges {
    @Transactional(rollbackFor = Exception.class)
    @HaJob(value = "billing", fixedRate = "24h")
    public void bill() throws Throwable {
      chargeAndFail();
    }
  }

  static class SwallowsItsTimeout extends Charges {
    @Transactional
    @HaJob(value = "billing", fixedRate = "24h", timeout = "1s")
    public void bill(JobRun run) {
      db.update("insert into charge values (1)");
      Steps.blocking(run, 2);
    }
  }

  static class HasABudget extends SwallowsItsTimeout {
    @HaJob(value = "billing", fixedDelay = "24h", timeout = "1s")
    @Override
    public void bill(JobRun run) {
      super.bill(run);
    }
  }

  static class ReadOnly extends Plain {
    @Transactional(readOnly = true)
    @Override
    public void bill() throws IOException {}
  }

  static class ReturnsWhenAsked extends Charges {
    @Transactional
    @HaJob(value = "billing", fixedRate = "24h", repeatInterrupted = true)
    public void bill(JobRun run) {
      db.update("insert into charge values (1)");
      while (!run.isAskedToEnd()) {
        Steps.blocking(run, 1);
      }
    }
  }

  private void start(Class<?>... beans) {
    db.execute("create table charge (customer int)");
    contexts.start(context -> {
      context.registerBean(JdbcTemplate.class, () -> db);
      context.registerBean(
          DataSourceTransactionManager.class, () -> new DataSourceTransactionManager(source));
      context.register(beans);
    });
  }

  private List<Integer> chargesAfter(Result result) {
    try (TestCluster cluster = TestCluster.inMemory(1)) {
      cluster.start(node -> contexts.resources().forEach(node::resource));
      cluster.awaitActive("billing");
      cluster.advance(ofSeconds(5));
      cluster.admin().disable("billing").applyAndWait(ofMinutes(1));
      JobStatus status =
          JobStatus.of(cluster.admin().checkpoints("billing").get(0).values()).orElseThrow();
      assertThat(status.last().result()).isEqualTo(result);
    }
    return db.queryForList("select customer from charge", Integer.class);
  }

  @ParameterizedTest
  @ValueSource(classes = {Plain.class, PlainOfJakarta.class, RollsBackForOthers.class})
  void aJobThatWouldCommitOnItsCheckedExceptionIsRefused(Class<?> job) {
    assertThat(contexts.refusal(WithTransactions.class, JdbcOfAnyKind.class, job))
        .contains(".bill throws IOException", "rollbackFor = Exception.class", "rollbackOn");
  }

  static class JdbcOfAnyKind {
    @Bean
    JdbcTemplate db() {
      return new JdbcTemplate(new DriverManagerDataSource());
    }
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        RollsBack.class,
        RollsBackWithJakarta.class,
        Undeclared.class,
        Interruptible.class,
        ThrowsAnything.class,
        SwallowsItsTimeout.class
      })
  void aFailedRunLeavesNothing(Class<?> job) {
    start(WithTransactions.class, job);

    assertThat(chargesAfter(Result.FAILED)).isEmpty();
  }

  @Test
  void theGlobalChoiceOfSpringCounts() {
    start(WithAllRollbacks.class, Plain.class);

    assertThat(chargesAfter(Result.FAILED)).isEmpty();
  }

  @Test
  void aRunThatUsesItsTimeoutAsABudgetKeepsItsWork() {
    start(WithTransactions.class, HasABudget.class);

    assertThat(chargesAfter(Result.SUCCEEDED)).containsExactly(1);
  }

  @Test
  void aJobThatHasChosenToCommitKeepsItsWork() {
    start(WithTransactions.class, Outbox.class);

    assertThat(chargesAfter(Result.FAILED)).containsExactly(1);
  }

  @Test
  void aJobThatCannotWriteNeedsNoChoice() {
    start(WithTransactions.class, ReadOnly.class);

    assertThat(contexts.resources()).hasSize(1);
  }

  @Test
  void aRunThatReturnsEarlyLeavesNothingForItsRepetition() {
    start(WithTransactions.class, ReturnsWhenAsked.class);

    assertThat(chargesAfter(Result.INTERRUPTED)).isEmpty();
  }
}
