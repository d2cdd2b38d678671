package io.pacekeeper.benchmarks.jobs;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.task.helper.RecurringTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.github.kagkarlsson.scheduler.task.schedule.Schedules;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.BiConsumer;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockingTaskExecutor;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.support.CronTrigger;

/** Many jobs that are all due at each full minute, with ShedLock or db-scheduler. */
final class CrowdedPeers {
  private static final String EACH_MINUTE = "0 * * * * *";

  /** The default of Pacekeeper's {@code jobThreads}. */
  private static final int THREADS = 100;

  /** The default of HikariCP. */
  private static final int CONNECTIONS = 10;

  /** Each JVM asks for each lock, so a lock has to last until the slowest JVM has asked. */
  private static final Duration HOLD = Duration.ofSeconds(50);

  private CrowdedPeers() {}

  static AutoCloseable shedLock(List<String> jobs, BiConsumer<String, Instant> body) {
    LockingTaskExecutor locks =
        new DefaultLockingTaskExecutor(new JdbcTemplateLockProvider(Peers.database(CONNECTIONS)));
    ThreadPoolTaskScheduler timer = new ThreadPoolTaskScheduler();
    timer.setPoolSize(THREADS);
    timer.initialize();
    for (String job : jobs) {
      // The first lock of a job inserts its row. The others create their rows at the start, too.
      locks.executeWithLock(
          (Runnable) () -> {}, new LockConfiguration(Instant.now(), job, HOLD, Duration.ZERO));
    }
    for (String job : jobs) {
      Runnable run = () -> body.accept(job, Instant.now().truncatedTo(ChronoUnit.MINUTES));
      var _ =
          timer.schedule(
              () ->
                  locks.executeWithLock(run, new LockConfiguration(Instant.now(), job, HOLD, HOLD)),
              new CronTrigger(EACH_MINUTE));
    }
    return timer::shutdown;
  }

  /** Polls with the strategy that db-scheduler's README advises for a high throughput. */
  static AutoCloseable dbScheduler(List<String> jobs, BiConsumer<String, Instant> body) {
    List<RecurringTask<Void>> tasks =
        jobs.stream()
            .map(job ->
                Tasks.recurring(job, Schedules.cron(EACH_MINUTE))
                    .execute(
                        (task, context) -> body.accept(job, context.getExecution().executionTime)))
            .toList();
    Scheduler scheduler =
        Scheduler.create(Peers.database(CONNECTIONS))
            .startTasks(tasks)
            .threads(THREADS)
            .pollingInterval(Duration.ofMillis(100))
            .pollUsingLockAndFetch(0.5, 1.0)
            .build();
    scheduler.start();
    return scheduler::stop;
  }
}
