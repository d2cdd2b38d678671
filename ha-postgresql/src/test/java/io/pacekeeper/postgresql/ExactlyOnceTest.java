package io.pacekeeper.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pacekeeper.api.CheckpointRefusedException;
import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.api.admin.SavedCheckpoints;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.engine.JobOverview;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.jobs.status.JobStatus.Result;
import io.pacekeeper.programs.TcpProxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The database decides whether a run with {@code exactlyOnce} has succeeded. */
class ExactlyOnceTest extends OnPostgres {
  private final AtomicInteger calls = new AtomicInteger();
  private final AtomicReference<Throwable> swallowed = new AtomicReference<>();

  /** What a run does after its work, in place of a plain commit. */
  private interface Ending {
    void of(JobRun run, Connection transaction) throws Exception;
  }

  @BeforeEach
  void createTable() throws SQLException {
    calls.set(0);
    sql("create table charge (attempt integer)");
  }

  /** Returns a job whose first call ends in this way, and whose later ones commit. */
  private Job billing(Ending first) {
    return Job.fixedRate(
            "billing",
            Duration.ofDays(1),
            run -> {
              boolean isFirst = calls.incrementAndGet() == 1;
              Connection transaction = closing(transaction(url));
              run.complete(transaction);
              transaction
                  .createStatement()
                  .execute("insert into charge values (" + run.attempt() + ")");
              Checkpoints own = run.activation().checkpoints();
              own.save("count", own.get("count").orElse("") + "I");
              if (isFirst) {
                first.of(run, transaction);
              } else {
                transaction.commit();
              }
            })
        .exactlyOnce(true)
        .retryDelay(Duration.ZERO);
  }

  private HaNode join(Job job) {
    return closing(node(url, "a").resource(job.build()).join());
  }

  private JobStatus.Run awaitResult(Result result) {
    ClusterAdmin admin = closing(PostgresCluster.connect(url, "shop")).admin();
    return soon()
        .ignoreExceptions()
        .until(
            () -> JobStatus.of(admin.checkpoints("billing").get(0).values()).orElseThrow().last(),
            last -> last.result() == result);
  }

  private void assertChargedBy(String attempt, HaNode node) throws SQLException {
    awaitResult(Result.SUCCEEDED);
    assertThat(sql("select attempt from charge")).containsExactly(attempt);
    assertThat(node.admin().checkpoints("billing").get(0).values()).containsEntry("count", "I");
  }

  @ParameterizedTest(name = "it commits: {0}")
  @ValueSource(booleans = {true, false})
  void aRunThatReturnsWhenAskedHasSucceededOnlyIfItHasCommitted(boolean commits)
      throws SQLException {
    HaNode node =
        join(
            billing((run, transaction) -> {
              soon().until(run::isAskedToEnd);
              if (commits) {
                transaction.commit();
              }
            }));
    soon().until(() -> calls.get() == 1);

    node.admin().disable("billing").applyAndWait(Duration.ofMinutes(1));
    node.admin().enable("billing").apply();

    assertChargedBy(commits ? "1" : "2", node);
  }

  @Test
  void aRunThatCompletesOnlyAfterItsTimeoutIsRefusedAndUsesUpItsAttempt() throws SQLException {
    Job.Body late =
        run -> {
          var _ = catchThrowable(new CountDownLatch(1)::await);
          try (Connection work = transaction(url)) {
            swallowed.set(catchThrowable(() -> run.complete(work)));
            work.createStatement().execute("insert into charge values (1)");
            work.commit();
          }
        };
    HaNode node =
        join(
            Job.fixedRate("billing", Duration.ofDays(1), late)
                .exactlyOnce(true)
                .timeout(Duration.ofMillis(200)));

    assertThat(settled(node).last().failure()).contains("timed out");
    assertThat(swallowed.get()).hasMessageContaining("was interrupted");
    assertThat(sql("table charge")).isEmpty();
  }

  @Test
  void aRunThatCommitsBeforeItsTimeoutAndReturnsAfterItHasSucceeded() throws SQLException {
    Ending slow =
        (run, work) -> {
          work.commit();
          var _ = catchThrowable(new CountDownLatch(1)::await);
        };

    assertChargedBy("1", join(billing(slow).timeout(Duration.ofSeconds(2)).retries(1)));
  }

  @Test
  void aRunThatThrowsAfterItsCommitHasSucceeded() throws SQLException {
    HaNode node =
        join(
            billing(
                    (run, transaction) -> {
                      transaction.commit();
                      throw new SQLException("the answer was lost");
                    })
                .retries(3));

    assertChargedBy("1", node);
    assertThat(calls).hasValue(1);
    assertThat(JobOverview.checkpoints(node.activation("billing").orElseThrow()))
        .as("what the meters read")
        .containsKey("job.next");
    node.admin().trigger("billing").apply();
    soon()
        .until(() -> "II".equals(node.admin().checkpoints("billing").get(0).values().get("count")));
  }

  @Test
  void aRunThatReturnsAfterARollbackHasFailed() {
    join(billing((run, transaction) -> transaction.rollback()));

    assertThat(awaitResult(Result.FAILED).failure()).contains("was not committed");
  }

  @Test
  void aRunThatNeverCompletesHasFailed() {
    join(Job.fixedRate("billing", Duration.ofDays(1), run -> {}).exactlyOnce(true));

    assertThat(awaitResult(Result.FAILED).failure()).contains("run.complete(connection)");
  }

  @Test
  void aTransactionThatIsLeftOpenIsEndedBeforeTheRetry() throws SQLException {
    assertChargedBy("2", join(billing((run, transaction) -> {}).retries(1)));
  }

  @Test
  void aRunThatLosesItsConnectionIsRepeatedWithoutRetries() throws SQLException {
    assertChargedBy(
        "2",
        join(
            billing((run, transaction) ->
                transaction
                    .createStatement()
                    .execute("select pg_terminate_backend(pg_backend_pid())"))));
  }

  @Test
  void theRepetitionOfARunWhoseCommitTheNodeCouldNotSeeCommitsNothing() throws SQLException {
    TcpProxy network = closing(new TcpProxy(server.address()));
    AtomicBoolean ended = new AtomicBoolean();
    Job job =
        billing((run, transaction) -> {
          transaction.commit();
          network.refuse();
          run.activation().onRevoked(() -> ended.set(true));
        });
    HaNode node = closing(node(through(network.connectString()), "a").resource(job.build()).join());

    soon().untilTrue(ended);
    network.heal();

    assertChargedBy("1", node);
    assertThat(calls).hasValue(2);
  }

  /**
   * Runs a job on a node that is cut off when this statement returns a row, and then starts
   * another. The job is tied to a service, so that its run has no grace to wait for.
   */
  private HaNode takeOver(Job former, String begun, Job next) {
    Resource pool = Resource.whileOpen("pool", it -> () -> {}).build();
    Stream.of(former, next).distinct().forEach(job -> job.resource(it -> it.after("pool")));
    TcpProxy network = closing(new TcpProxy(server.address()));
    HaNode lost =
        closing(
            node(through(network.connectString()), "lost")
                .lease(Duration.ofSeconds(5))
                .resource(pool)
                .resource(former.build())
                .join());
    soon().until(() -> !sql(begun).isEmpty());
    network.refuse();
    closing(network::heal);
    HaNode node = closing(node(url, "a").resource(pool).resource(next.build()).join());
    soon().until(() -> node.isActive("billing"));
    assertThat(lost.isActive("billing")).isFalse();
    return node;
  }

  @Test
  void aSuccessorDoesNotRepeatARunThatHasCommittedEvenWithoutTheOption() throws SQLException {
    Job former =
        billing((run, transaction) -> {
          transaction.commit();
          new CountDownLatch(1).await();
        });
    Job next =
        Job.fixedRate("billing", Duration.ofDays(1), run -> calls.incrementAndGet())
            .repeatInterrupted(true);

    assertChargedBy("1", takeOver(former, "select 1 from charge", next));
    assertThat(calls).hasValue(1);
  }

  @Test
  void aSuccessorRepeatsARunWhoseTransactionHangs() throws SQLException {
    Job job =
        billing((run, transaction) -> {
          transaction.createStatement().execute("lock table charge");
          new CountDownLatch(1).await();
        });

    assertChargedBy(
        "2", takeOver(job, "select 1 from pg_stat_activity where query like 'lock%'", job));
  }

  @Test
  void aReleaseThatAddsTheOptionRepeatsARunThatHadNoneOnlyOnRequest() throws SQLException {
    Job former =
        Job.fixedRate(
            "billing",
            Duration.ofDays(1),
            run -> {
              sql("insert into charge values (0)");
              new CountDownLatch(1).await();
            });

    HaNode node =
        takeOver(
            former, "select 1 from charge", billing((run, transaction) -> transaction.commit()));

    awaitResult(Result.INTERRUPTED);
    assertThat(node.admin().checkpoints("billing").get(0).values()).doesNotContainKey("job.retry");
    assertThat(sql("select attempt from charge")).containsExactly("0");
    soon().until(() -> node.status().warnings().toString().contains("withholds"));
    node.admin().trigger("billing").apply();
    assertThat(awaitResult(Result.SUCCEEDED).attempt()).isEqualTo(2);
  }

  private static JobStatus status(HaNode node) {
    return JobStatus.of(node.admin().checkpoints("billing").get(0).values()).orElseThrow();
  }

  private static JobStatus settled(HaNode node) {
    return soon()
        .ignoreExceptions()
        .until(
            () -> status(node),
            now -> now.last() != null && !now.isRunning() && now.retryAt() == null);
  }

  @Test
  @Tag("thorough")
  void aRunThatBeganWithTheOptionIsRepeatedByAReleaseWithoutIt() {
    Job former = billing((run, transaction) -> new CountDownLatch(1).await());
    HaNode node = takeOver(former, OPEN, Job.fixedRate("billing", Duration.ofDays(1), run -> {}));
    assertThat(settled(node).last().result()).isEqualTo(Result.SUCCEEDED);
  }

  @Test
  void aRunWhoseNodeLosesItsSessionIsRepeated() {
    TcpProxy network = closing(new TcpProxy(server.address()));
    Job job =
        billing((run, transaction) -> {
          var other = attached(url);
          network.refuse();
          soon()
              .until(() -> {
                other.apply(List.of());
                return sql("select 1 from pacekeeper.session where timeout = '2s'").isEmpty();
              });
          try {
            run.activation().checkpoints().save("offset", "1");
            transaction.commit();
          } finally {
            network.heal();
          }
        });
    HaNode node =
        closing(
            node(through(network.connectString()), "a")
                .sessionTimeout(Duration.ofSeconds(2))
                .resource(job.build())
                .join());
    assertThat(settled(node).last().result()).as("%s", status(node)).isEqualTo(Result.SUCCEEDED);
  }

  @Test
  void anotherDatabaseThatIsDownShowsAsAJobThatKeepsFailing() {
    HaNode node =
        join(
            Job.fixedRate(
                    "billing",
                    Duration.ofDays(1),
                    run -> {
                      try (Connection own = transaction(url)) {
                        run.complete(own);
                        throw new SQLException("the warehouse refuses connections", "08001");
                      }
                    })
                .exactlyOnce(true)
                .retryDelay(Duration.ofMillis(100)));
    soon().until(() -> node.status().warnings().toString().contains("job billing"));
    assertThat(node.status().warnings()).anyMatch(text -> text.contains("keeps failing"));
  }

  @Test
  void aCommittedRunWhoseTimeoutPassesInAnOutageHasSucceeded() throws SQLException {
    TcpProxy network = closing(new TcpProxy(server.address()));
    AtomicBoolean committed = new AtomicBoolean();
    Job job =
        billing(
                (run, transaction) -> {
                  transaction.commit();
                  network.refuse();
                  committed.set(true);
                })
            .timeout(Duration.ofSeconds(2));
    HaNode node = closing(node(through(network.connectString()), "a").resource(job.build()).join());
    soon().during(Duration.ofSeconds(4)).untilTrue(committed);
    network.heal();
    assertThat(sql("table charge")).containsExactly("1");
    assertThat(settled(node).last().result()).as("%s", status(node)).isEqualTo(Result.SUCCEEDED);
  }

  @Test
  void aRunThatGetsNoTransactionKeepsItsDueTime() throws SQLException {
    join(
        Job.fixedRate(
                "billing",
                Duration.ofDays(1),
                run -> {
                  try (Connection work = transaction(run.attempt() < 4 ? url + "-wrong" : url)) {
                    work.setReadOnly(run.attempt() < 8);
                    run.complete(work);
                    work.commit();
                  }
                })
            .exactlyOnce(true)
            .retryDelay(Duration.ZERO));

    assertThat(awaitResult(Result.SUCCEEDED).attempt()).isEqualTo(8);
  }

  @Test
  void aRunThatTimesOutWhileItWaitsForAConnectionKeepsItsDueTime() {
    join(
        Job.fixedRate(
                "billing",
                Duration.ofDays(1),
                run -> {
                  try {
                    new CountDownLatch(run.attempt() == 1 ? 1 : 0).await();
                  } catch (InterruptedException e) {
                    throw new SQLException("the pool is used up", e);
                  }
                  Connection work = closing(transaction(url));
                  run.complete(work);
                  work.commit();
                })
            .exactlyOnce(true)
            .retryDelay(Duration.ZERO)
            .timeout(Duration.ofSeconds(1)));

    assertThat(awaitResult(Result.SUCCEEDED).attempt()).isGreaterThan(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"serialization_failure", "deadlock_detected"})
  void aRunThatIsRolledBackInAConflictKeepsItsDueTime(String error) throws SQLException {
    Ending conflict =
        (run, work) -> work.createStatement().execute("do 'begin raise " + error + "; end'");

    assertChargedBy("2", join(billing(conflict)));
  }

  @Test
  @Tag("thorough")
  void aRunThatIgnoresItsTimeoutLosesItsTransaction() throws SQLException {
    CountDownLatch answer = new CountDownLatch(1);
    Ending deaf =
        (run, work) -> {
          Uninterruptibles.awaitUninterruptibly(answer);
          work.commit();
        };
    HaNode node = join(billing(deaf).timeout(Duration.ofSeconds(1)));
    closing(answer::countDown);
    soon().until(() -> !sql(OPEN).isEmpty());

    soon().until(() -> sql(OPEN).isEmpty());
    answer.countDown();

    assertThat(settled(node).last().failure()).contains("timed out");
    assertThat(sql("table charge")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("thorough")
  void aRunThatIsLeftBehindCountsOnlyIfItHasCommitted(boolean committed) throws SQLException {
    CountDownLatch answer = new CountDownLatch(1);
    CompletableFuture<Long> token = new CompletableFuture<>();
    CompletableFuture<Boolean> lateCommit = new CompletableFuture<>();
    Ending deaf =
        (run, work) -> {
          token.complete(run.fencingToken());
          if (committed) {
            work.commit();
          }
          Uninterruptibles.awaitUninterruptibly(answer);
          lateCommit.complete(catchThrowable(work::commit) == null);
        };
    HaNode node = join(billing(deaf).timeout(Duration.ofSeconds(2)).mayOverlap(true).retries(1));
    closing(answer::countDown);
    soon()
        .until(() ->
            node.activation("billing")
                .filter(now -> now.fencingToken() > token.getNow(Long.MAX_VALUE))
                .isPresent());

    answer.countDown();
    soon().until(lateCommit::isDone);

    if (!committed) {
      assertThat(lateCommit).isCompletedWithValue(false);
      assertThat(awaitResult(Result.FAILED).failure()).contains("left behind");
      assertThat(calls).hasValue(1);
      node.admin().runJob("billing").open().apply();
    }
    assertChargedBy(committed ? "1" : "2", node);
    soon()
        .until(() -> node.status().warnings().stream().noneMatch(text -> text.contains("billing")));
  }

  @Test
  void aRunWhoseConnectionWasDroppedInSilenceEndsAfterItsTimeout() throws SQLException {
    TcpProxy network = new TcpProxy(server.address());
    network.loseRequestsFrom("insert into charge values (1)");
    Job job =
        Job.fixedRate(
            "billing",
            Duration.ofDays(1),
            run -> {
              try (Connection work =
                  transaction(run.attempt() == 1 ? through(network.connectString()) : url)) {
                run.complete(work);
                work.createStatement().execute("insert into charge values (" + run.attempt() + ")");
                work.commit();
              }
            });
    join(job.exactlyOnce(true).timeout(Duration.ofSeconds(2)).retries(1).retryDelay(Duration.ZERO));
    closing(network);

    awaitResult(Result.SUCCEEDED);
    assertThat(sql("table charge")).containsExactly("2");
  }

  /** Returns a job that charges, does something that fails, ignores that, and commits. */
  private Job carelessWithAutosave(Ending failing) {
    return Job.fixedRate(
            "billing",
            Duration.ofDays(1),
            run -> {
              try (Connection work = transaction(url + "&autosave=always");
                  Statement statement = work.createStatement()) {
                run.complete(work);
                statement.execute("insert into charge values (1)");
                swallowed.set(catchThrowable(() -> failing.of(run, work)));
                for (int i = 0; i < 2; i++) {
                  var _ = catchThrowable(() -> statement.execute("insert into charge values (2)"));
                }
                work.commit();
              }
            })
        .exactlyOnce(true);
  }

  @Test
  void autosaveDoesNotLetARunCommitWithoutAStatementThatItHasCancelled() throws SQLException {
    Ending slow =
        (run, work) -> {
          Statement statement = work.createStatement();
          run.onCancel(statement::cancel);
          statement.execute("select pg_sleep(30)");
        };
    HaNode node = join(carelessWithAutosave(slow).timeout(Duration.ofSeconds(2)));

    assertThat(settled(node).last().result()).isEqualTo(Result.FAILED);
    assertThat(swallowed.get()).isInstanceOf(SQLException.class);
    assertThat(sql("table charge")).isEmpty();
  }

  @Test
  void thatAlsoHoldsForAStatementThatBeginsAfterTheInterrupt() throws SQLException {
    Ending late =
        (run, work) -> {
          Statement statement = work.createStatement();
          CompletableFuture<Boolean> cancelling = new CompletableFuture<>();
          run.onCancel(() -> {
            cancelling.complete(true);
            soon()
                .until(() -> {
                  statement.cancel();
                  return swallowed.get() != null;
                });
          });
          cancelling.join();
          statement.execute("select pg_sleep(30)");
        };
    HaNode node = join(carelessWithAutosave(late).timeout(Duration.ofSeconds(2)));

    assertThat(settled(node).last().result()).isEqualTo(Result.FAILED);
    assertThat(sql("table charge")).isEmpty();
  }

  @Test
  void autosaveDoesNotLetARunCommitAfterARefusal() throws SQLException {
    Ending refused = (run, work) -> run.activation().checkpoints().save(tooManyKeys());
    HaNode node = join(carelessWithAutosave(refused));

    assertThat(settled(node).last().result()).isEqualTo(Result.FAILED);
    assertThat(swallowed.get()).isInstanceOf(CheckpointRefusedException.class);
    assertThat(sql("table charge")).isEmpty();
  }

  private static Map<String, String> tooManyKeys() {
    return IntStream.range(0, 20).boxed().collect(Collectors.toMap(n -> "key" + n, n -> "value"));
  }

  @Test
  void toolsShowACommittedRunAsASuccessBeforeAnyNodeHasStoredThat() {
    Resource job =
        billing(
                (run, transaction) -> {
                  transaction.commit();
                  new CountDownLatch(1).await();
                })
            .stopTimeout(Duration.ZERO)
            .build();
    HaNode node = closing(node(url, "a").resource(job).join());
    soon().until(() -> !sql("table charge").isEmpty());
    List<SavedCheckpoints> saved = node.admin().checkpoints();
    node.admin().disable("billing").applyAndWait(WAIT);

    JobOverview shown =
        JobOverview.all(node.status(), Map.of("billing", job.definition()), () -> saved).get(0);

    assertThat(saved.get(0).values()).containsEntry("job.result", "RUNNING");
    assertThat(shown.status().last().result()).isEqualTo(Result.SUCCEEDED);
  }
}
