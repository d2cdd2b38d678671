package io.pacekeeper.benchmarks.days;

import net.javacrumbs.shedlock.core.LockAssert;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** The jobs with ShedLock. As in its README, a lock ends just before the next due time. */
@EnableScheduling
@EnableSchedulerLock(defaultLockAtMostFor = "59m")
class ShedLockJobs {
  private final Work work;

  ShedLockJobs(Work work) {
    this.work = work;
  }

  @Bean
  static LockProvider lockProvider(JdbcTemplate db) {
    return new JdbcTemplateLockProvider(
        JdbcTemplateLockProvider.Configuration.builder()
            .withJdbcTemplate(db)
            .usingDbTime()
            .build());
  }

  @Scheduled(cron = Work.FREQUENT_CRON, zone = "UTC")
  @SchedulerLock(name = Work.FREQUENT, lockAtMostFor = Work.LONGEST_FREQUENT_RUN)
  public void frequentJob() {
    LockAssert.assertLocked();
    work.frequentJob();
  }

  @Scheduled(cron = "${days.hourly-cron}", zone = "UTC")
  @SchedulerLock(name = Work.HOURLY)
  public void hourlyJob() {
    LockAssert.assertLocked();
    work.hourlyJob();
  }
}
