package io.pacekeeper.benchmarks.days;

import io.pacekeeper.jobs.HaJob;

/** The jobs with Pacekeeper. */
class PacekeeperJobs {
  private final Work work;

  PacekeeperJobs(Work work) {
    this.work = work;
  }

  @HaJob(
      value = Work.FREQUENT,
      cron = Work.FREQUENT_CRON,
      zone = "UTC",
      timeout = "${days.timeout:}")
  public void frequentJob() {
    work.frequentJob();
  }

  @HaJob(value = Work.HOURLY, cron = "${days.hourly-cron}", zone = "UTC")
  public void hourlyJob() {
    work.hourlyJob();
  }
}
