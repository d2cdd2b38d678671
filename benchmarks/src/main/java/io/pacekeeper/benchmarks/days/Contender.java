package io.pacekeeper.benchmarks.days;

import java.util.List;

/** A scheduler: the class that declares its jobs, and the properties that turn it on. */
enum Contender {
  PACEKEEPER(PacekeeperJobs.class, "--pacekeeper.store=datasource", "--db-scheduler.enabled=false"),

  /** It knows as much about the length of a run as ShedLock does. */
  PACEKEEPER_TIMEOUT(
      PacekeeperJobs.class,
      "--pacekeeper.store=datasource",
      "--db-scheduler.enabled=false",
      "--days.timeout=" + Work.LONGEST_FREQUENT_RUN),

  /** With Spring's single thread, the hourly job would hold up the frequent one. */
  SHEDLOCK(
      ShedLockJobs.class,
      "--pacekeeper.enabled=false",
      "--db-scheduler.enabled=false",
      "--spring.task.scheduling.pool.size=2"),

  DB_SCHEDULER(DbSchedulerJobs.class, "--pacekeeper.enabled=false");

  final Class<?> jobs;

  @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
  final List<String> properties;

  Contender(Class<?> jobs, String... properties) {
    this.jobs = jobs;
    this.properties = List.of(properties);
  }
}
