package io.pacekeeper.benchmarks.jobs;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.task.ExecutionComplete;
import com.github.kagkarlsson.scheduler.task.helper.RecurringTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.github.kagkarlsson.scheduler.task.schedule.FixedDelay;
import com.github.kagkarlsson.scheduler.task.schedule.Schedule;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockingTaskExecutor;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;

/** A job every second with ShedLock or db-scheduler, on the PostgreSQL of the environment. */
public final class Peers {
  /** Creates the tables of both. */
  public static final String TABLES =
      """
      create table shedlock (name text primary key, locked_by text, locked_at timestamp, lock_until timestamp);
      create table scheduled_tasks (
        task_name text, task_instance text, primary key (task_name, task_instance),
        version bigint, picked boolean, picked_by text, priority smallint, state text, task_data bytea, consecutive_failures int,
        execution_time timestamptz, last_heartbeat timestamptz, last_success timestamptz, last_failure timestamptz);
      create index on scheduled_tasks (execution_time);
      create index on scheduled_tasks (last_heartbeat)
      """;

  /** The fewest heartbeats that db-scheduler allows a node to miss. */
  private static final int HEARTBEATS = 4;

  private Peers() {}

  /**
   * Runs db-scheduler with its defaults and six hourly tasks, whose names begin with the argument.
   */
  public static void main(String[] args) throws IOException {
    List<RecurringTask<Void>> tasks =
        IntStream.range(0, 6)
            .mapToObj(i ->
                Tasks.recurring(args[0] + "-" + i, FixedDelay.ofHours(1))
                    .execute((task, context) -> {}))
            .toList();
    Scheduler.create(database()).startTasks(tasks).build().start();
    System.out.println("ready");
    System.in.readAllBytes();
    System.exit(0);
  }

  private static HikariDataSource database() {
    return database(3);
  }

  static HikariDataSource database(int connections) {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(
        "jdbc:postgresql://localhost:"
            + Objects.requireNonNull(
                System.getenv("PGPORT"), "PGPORT is not set: run benchmarks/jobs")
            + "/postgres");
    pool.setUsername(System.getenv("PGUSER"));
    pool.setPassword(System.getenv("PGPASSWORD"));
    pool.setMaximumPoolSize(connections);
    return pool;
  }

  public static void createTables() throws SQLException {
    try (HikariDataSource pool = database();
        Connection connection = pool.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(TABLES);
    }
  }

  /**
   * ShedLock has no timer. This one chooses its next time after each run, as Spring's cron does.
   */
  static AutoCloseable shedLock(Consumer<Instant> body) {
    LockingTaskExecutor locks =
        new DefaultLockingTaskExecutor(new JdbcTemplateLockProvider(database()));
    // A cold JVM takes longer for its first lock than the last run holds it, and would repeat that
    // run.
    locks.executeWithLock(
        (Runnable) () -> {},
        new LockConfiguration(Instant.now(), "warm-up", JobNode.PATIENCE, Duration.ZERO));
    Semaphore ended = new Semaphore(0);
    FutureTask<Boolean> timer =
        new FutureTask<>(() -> {
          while (true) {
            Instant due = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
            if (ended.tryAcquire(
                Duration.between(Instant.now(), due).toMillis() + 1, TimeUnit.MILLISECONDS)) {
              return true;
            }
            Runnable run = () -> body.accept(due);
            locks.executeWithLock(
                run,
                new LockConfiguration(
                    Instant.now(), "tick", JobNode.PATIENCE, Duration.ofMillis(500)));
          }
        });
    new Thread(timer, "timer").start();
    return () -> {
      ended.release();
      timer.get(1, TimeUnit.MINUTES);
    };
  }

  static AutoCloseable dbScheduler(Consumer<Instant> body) {
    Scheduler scheduler =
        Scheduler.create(database())
            .startTasks(
                Tasks.recurring("tick", new WholeSeconds())
                    .execute((task, context) -> body.accept(context.getExecution().executionTime)))
            .pollingInterval(Duration.ofMillis(100))
            .heartbeatInterval(JobNode.PATIENCE.dividedBy(HEARTBEATS))
            .missedHeartbeatsLimit(HEARTBEATS)
            .build();
    scheduler.start();
    return scheduler::stop;
  }

  /**
   * The cron of db-scheduler waits a full second after each run, which would count as lost runs.
   */
  private static final class WholeSeconds implements Schedule {
    @Override
    public Instant getNextExecutionTime(ExecutionComplete last) {
      return last.getTimeDone().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
    }

    @Override
    public boolean isDeterministic() {
      return true;
    }
  }
}
