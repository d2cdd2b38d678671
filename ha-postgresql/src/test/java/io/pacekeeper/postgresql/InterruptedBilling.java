package io.pacekeeper.postgresql;

import com.google.common.util.concurrent.Uninterruptibles;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobMethod;
import io.pacekeeper.jobs.JobRun;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Charges ten customers. The first attempt gets stuck at one of them until it is interrupted. */
final class InterruptedBilling implements Job.Body {
  static final int CUSTOMERS = 10;

  /** How the first attempt answers its interrupt. */
  enum Answer {
    THROWS,
    RETURNS_AT_ONCE,
    RETURNS_LATE,
    IGNORES_IT,
    WAITS_FOR_AN_EXECUTOR,
    RETURNS_A_STAGE
  }

  private final String url;
  private final Answer answer;
  private final int stuckAt;
  private final boolean exactlyOnce;
  private final AtomicInteger atWork = new AtomicInteger();
  private final CountDownLatch woken = new CountDownLatch(1);
  private volatile boolean stuck;

  InterruptedBilling(String url, Answer answer, int stuckAt, boolean exactlyOnce) {
    this.url = url;
    this.answer = answer;
    this.stuckAt = stuckAt;
    this.exactlyOnce = exactlyOnce;
  }

  boolean isStuck() {
    return stuck;
  }

  /** Ends the wait without an interrupt, as a stop does that closes what the run waits for. */
  void wake() {
    woken.countDown();
  }

  boolean isAtWork() {
    return atWork.get() > 0;
  }

  @Override
  public void run(JobRun run) throws Exception {
    atWork.incrementAndGet();
    try (Connection db = OnPostgres.transaction(url)) {
      if (exactlyOnce) {
        run.complete(db);
      }
      int done = run.attempt() == 1 ? stuckAt : CUSTOMERS;
      charge(db, run, 0, done);
      if (done < CUSTOMERS) {
        getStuck(db, run);
      }
      db.commit();
    } finally {
      stuck = true; // On a busy machine the timeout may come first.
      atWork.decrementAndGet();
    }
  }

  private void getStuck(Connection db, JobRun run) throws Exception {
    switch (answer) {
      case THROWS -> awaitInterrupt();
      case RETURNS_AT_ONCE -> swallowInterrupt();
      case RETURNS_LATE -> {
        swallowInterrupt();
        var _ =
            Uninterruptibles.awaitUninterruptibly(new CountDownLatch(1), Duration.ofMillis(500));
      }
      case IGNORES_IT -> {
        swallowInterrupt();
        charge(db, run, stuckAt, CUSTOMERS);
      }
      case WAITS_FOR_AN_EXECUTOR -> {
        try (ExecutorService pool = Executors.newVirtualThreadPerTaskExecutor()) {
          var _ =
              pool.submit(() -> {
                awaitInterrupt();
                return true;
              });
        }
      }
      case RETURNS_A_STAGE -> awaitAStage(run);
    }
  }

  /** Waits as for a method with {@code @HaJob} that has returned a stage. */
  private void awaitAStage(JobRun run) {
    CompletableFuture<Boolean> stage = new CompletableFuture<>();
    stuck = true;
    try (var _ = run.onCancel(() -> stage.complete(true))) {
      JobMethod.await(Job.Body.class.getMethod("run", JobRun.class), stage);
    } catch (Throwable e) {
      throw new AssertionError(e);
    }
  }

  private void awaitInterrupt() throws InterruptedException {
    stuck = true;
    var _ = woken.await(2, TimeUnit.MINUTES);
  }

  private void swallowInterrupt() {
    try {
      awaitInterrupt();
    } catch (InterruptedException ignored) {
      // This is the mistake under test.
    }
  }

  private static void charge(Connection db, JobRun run, int from, int to) throws SQLException {
    try (Statement insert = db.createStatement()) {
      for (int customer = from; customer < to; customer++) {
        insert.execute("insert into charge values (%s, %s)".formatted(customer, run.attempt()));
      }
    }
  }
}
