package io.pacekeeper.examples.libraries;

import static org.quartz.CronScheduleBuilder.cronSchedule;
import static org.quartz.DateBuilder.evenSecondDateAfterNow;
import static org.quartz.JobBuilder.newJob;
import static org.quartz.TriggerBuilder.newTrigger;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.time.Duration;
import java.util.Properties;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.quartz.Job;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.impl.StdSchedulerFactory;

/**
 * Runs a long task with Quartz, on one node at a time. A move waits up to ten minutes for the task.
 * If the node's lease is ending, the task has to end after its current step.
 */
public final class QuartzJobs implements ResourceAgent {
  /** A long task that consists of steps. Each step must take less than the stop budget. */
  public interface Task {
    /** Asks {@code mustEnd} before each step, and returns if the answer is true. */
    void run(BooleanSupplier mustEnd);
  }

  private final String cron;
  private final Task task;
  private @Nullable Scheduler scheduler;

  private QuartzJobs(String cron, Task task) {
    this.cron = cron;
    this.task = task;
  }

  public static Resource resource(String cron, Task task) {
    return Resource.of("reports", () -> new QuartzJobs(cron, task))
        .longStop()
        .stopTimeout(Duration.ofMinutes(10))
        .monitor(Duration.ofSeconds(10), Duration.ofSeconds(20))
        .build();
  }

  @Override
  public void start(Activation activation) throws SchedulerException {
    var settings = new Properties(); // They name no ShutdownHookPlugin, so Quartz has no hook.
    settings.setProperty("org.quartz.scheduler.instanceName", activation.resource());
    settings.setProperty("org.quartz.threadPool.threadCount", "1");
    scheduler = new StdSchedulerFactory(settings).getScheduler();
    scheduler.setJobFactory((fired, by) -> context -> task.run(() -> mustEnd(activation)));
    // Start at the next second. By default a trigger includes the current second, for which the
    // previous node may already have run the task.
    var trigger = newTrigger().startAt(evenSecondDateAfterNow()).withSchedule(cronSchedule(cron));
    scheduler.scheduleJob(newJob(Job.class).build(), trigger.build());
    scheduler.start();
  }

  private static boolean mustEnd(Activation activation) {
    return activation.untilForcedStop().isZero()
        || activation.stopTimeLeft().filter(left -> left.toSeconds() < 5).isPresent();
  }

  @Override
  public boolean monitor() throws SchedulerException {
    return scheduler != null && !scheduler.isInStandbyMode();
  }

  @Override
  public void stop() throws SchedulerException {
    if (scheduler != null) {
      scheduler.shutdown(true); // Without "true", the task would run on beside the successor.
    }
  }

  /** Arguments: ZooKeeper servers and node name: {@code localhost:2181 node1}. */
  public static void main(String[] args) {
    var builder = ZooKeeperNode.builder(args[0]).cluster("shop").node(args[1]);
    try (var node = builder.resource(resource("0/30 * * * * ?", QuartzJobs::report)).join()) {
      node.whenClosed().toCompletableFuture().join();
    }
  }

  private static void report(BooleanSupplier mustEnd) {
    try {
      for (int page = 1; page <= 15 && !mustEnd.getAsBoolean(); page++) {
        System.out.println("writing page " + page + " of 15");
        Thread.sleep(1_000);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
