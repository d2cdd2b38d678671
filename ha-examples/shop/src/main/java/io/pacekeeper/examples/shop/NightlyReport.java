package io.pacekeeper.examples.shop;

import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.JobRun;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import javax.sql.DataSource;
import org.springframework.stereotype.Component;

/** Counts the orders of each tenant in the 24 hours before the job is due. */
@Component
public class NightlyReport {
  private static final String COUNT =
      """
      insert into reports (due, tenant, orders)
      select ?, tenant, count(*) from orders where placed >= ? and placed < ? group by tenant
      """;

  private final DataSource source;

  NightlyReport(DataSource source) {
    this.source = source;
  }

  /** Each attempt has the same due time, and replaces what an earlier one has written. */
  @HaJob(
      value = "report",
      cron = "${shop.report-cron}",
      zone = "UTC",
      retries = 3,
      repeatInterrupted = true)
  public void write(JobRun run) throws SQLException {
    OffsetDateTime due = run.dueTime().atOffset(ZoneOffset.UTC);
    FencedDatabase.claim(source, run.activation())
        .transaction(db -> {
          db.sql("delete from reports where due = ?").param(due).update();
          return db.sql(COUNT).params(due, due.minusDays(1), due).update();
        });
  }
}
