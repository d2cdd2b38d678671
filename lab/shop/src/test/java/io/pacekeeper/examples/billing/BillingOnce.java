package io.pacekeeper.examples.billing;

import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.JobRun;
import java.sql.Timestamp;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** An application whose billing job has no key for idempotence. */
@EnableAutoConfiguration
public class BillingOnce {
  private final JdbcTemplate db;

  BillingOnce(JdbcTemplate db) {
    this.db = db;
  }

  @Transactional
  @HaJob(
      value = "billing",
      cron = "${billing.cron}",
      zone = "UTC",
      catchUp = 1000,
      exactlyOnce = true)
  public void bill(JobRun run) {
    db.update(
        "insert into charge (customer, due) select id, ? from customer",
        Timestamp.from(run.dueTime()));
  }
}
