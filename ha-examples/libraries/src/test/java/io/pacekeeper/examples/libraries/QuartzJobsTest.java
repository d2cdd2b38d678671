package io.pacekeeper.examples.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.ResourceAgent;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.impl.SchedulerRepository;

/** Quartz's schedule has whole seconds, so each test waits for up to a second. */
@Tag("slow")
class QuartzJobsTest extends BusyServiceContract {
  private static final String EACH_SECOND = "* * * * * ?";

  private final ManualActivation activation = new ManualActivation();
  private final AtomicInteger steps = new AtomicInteger();

  @Override
  Object service() {
    return QuartzJobs.resource(EACH_SECOND, mustEnd -> work());
  }

  @Override
  protected void breakService() throws SchedulerException {
    SchedulerRepository.getInstance().lookup("reports").standby();
  }

  @Override
  boolean holdsResources() {
    return SchedulerRepository.getInstance().lookup("reports") != null;
  }

  @Test
  void aMoveWaitsForAllStepsOfTheTask() throws Exception {
    ResourceAgent jobs = startTaskOf(10);
    activation.beginStop(Duration.ofMinutes(10));

    jobs.stop();

    assertThat(steps.get() % 10).isZero();
  }

  @Test
  void theTaskEndsEarlyWhenTheLeaseIsEnding() throws Exception {
    ResourceAgent jobs = startTaskOf(300);

    activation.forceStop(jobs::stop);

    assertThat(steps).hasValueLessThan(300);
  }

  @Test
  void theTaskEndsEarlyWhenTheStopIsAboutToTimeOut() throws Exception {
    ResourceAgent jobs = startTaskOf(300);
    activation.beginStop(Duration.ofSeconds(4));

    jobs.stop();

    assertThat(steps).hasValueLessThan(300);
  }

  @Test
  void theStopEndsTheSchedulerOfAFailedStart() throws Exception {
    ResourceAgent jobs = QuartzJobs.resource("no schedule", mustEnd -> {}).newAgent();
    assertThatThrownBy(() -> jobs.start(activation)).hasMessageContaining("no schedule");
    Scheduler scheduler = SchedulerRepository.getInstance().lookup(activation.resource());

    activation.forceStop(jobs::stop);

    assertThat(scheduler.isShutdown()).isTrue();
  }

  /** The predecessor may have run that due time a moment ago. */
  @Test
  void aStartDoesNotRunTheDueTimeOfItsOwnSecond() throws Exception {
    long second =
        await()
                .pollInterval(Duration.ofMillis(10))
                .until(System::currentTimeMillis, now -> now % 1_000 < 300)
            / 1_000
            % 60;
    ResourceAgent jobs =
        QuartzJobs.resource(second + " * * * * ?", mustEnd -> steps.incrementAndGet()).newAgent();

    jobs.start(activation);

    try {
      await().during(Duration.ofSeconds(1)).until(() -> steps.get() == 0);
    } finally {
      activation.forceStop(jobs::stop);
    }
  }

  private ResourceAgent startTaskOf(int length) throws Exception {
    QuartzJobs.Task task =
        mustEnd -> {
          for (int i = 0; i < length && !mustEnd.getAsBoolean(); i++) {
            Work.forMillis(100);
            steps.incrementAndGet();
          }
        };
    ResourceAgent jobs = QuartzJobs.resource(EACH_SECOND, task).newAgent();
    jobs.start(activation);
    await().until(() -> steps.get() > 0);
    return jobs;
  }
}
