package io.pacekeeper.benchmarks.days;

import com.github.kagkarlsson.scheduler.task.Task;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.github.kagkarlsson.scheduler.task.schedule.Schedules;
import java.time.ZoneOffset;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;

/** The jobs with the starter of db-scheduler. */
class DbSchedulerJobs {
  @Bean
  Task<Void> frequentJob(Work work) {
    return Tasks.recurring(Work.FREQUENT, Schedules.cron(Work.FREQUENT_CRON, ZoneOffset.UTC))
        .execute((task, context) -> work.frequentJob());
  }

  @Bean
  Task<Void> hourlyJob(Work work, @Value("${days.hourly-cron}") String cron) {
    return Tasks.recurring(Work.HOURLY, Schedules.cron(cron, ZoneOffset.UTC))
        .execute((task, context) -> work.hourlyJob());
  }
}
