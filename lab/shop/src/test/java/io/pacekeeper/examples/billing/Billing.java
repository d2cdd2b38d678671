package io.pacekeeper.examples.billing;

import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.JobRun;
import java.sql.Timestamp;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** An application with the billing job of the manual. */
@EnableAutoConfiguration
public class Billing {
  private final JdbcTemplate db;

  Billing(JdbcTemplate db) {
    this.db = db;
  }

  @Transactional
  @HaJob(value = "billing", fixedRate = "24h", repeatInterrupted = true, stopTimeout = "2s")
  public void bill(JobRun run) {
    Timestamp due = Timestamp.from(run.dueTime());
    if (db.update("insert into billed (due) values (?) on conflict do nothing", due) == 0) {
      return; // An earlier attempt has committed, and then crashed.
    }
    for (Long customer : db.queryForList("select id from customer order by id", Long.class)) {
      run.throwIfAskedToEnd();
      db.update("insert into charge (customer, due) values (?, ?)", customer, due);
    }
  }

  public static void main(String[] arguments) {
    SpringApplication.run(Billing.class, arguments);
  }
}
