package io.pacekeeper.benchmarks.days;

import io.pacekeeper.benchmarks.jobs.Journal;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** The bodies of the two jobs, the same for all contenders. They do not know their due times. */
class Work {
  /** Each job has the name of its method, so that a stack trace names it, too. */
  static final String FREQUENT = "frequentJob";

  static final String HOURLY = "hourlyJob";

  /** Longer than a run and the 10 s between two polls of db-scheduler. */
  static final Duration PERIOD = Duration.ofSeconds(20);

  static final String FREQUENT_CRON = "*/20 * * * * *";
  static final String LONGEST_FREQUENT_RUN = "19s";
  static final String SLOW_STATEMENT = "select pg_sleep(4)";

  private final JdbcTemplate db;
  private final Journal journal;
  private final String instance;
  private final URI server;

  Work(JdbcTemplate db, Environment properties) {
    this.db = db;
    journal = new Journal(Path.of(properties.getRequiredProperty("days.journal")));
    instance = properties.getRequiredProperty("days.instance");
    server = URI.create(properties.getRequiredProperty("days.server"));
  }

  @Transactional
  public void frequentJob() {
    Instant begun = Instant.now();
    journal.step(instance, FREQUENT, begun);
    try {
      db.update("insert into booking (begun) values (?)", begun.toEpochMilli());
      db.execute(SLOW_STATEMENT);
    } finally {
      journal.step(instance, FREQUENT, begun);
    }
  }

  /** Its reads ignore an interrupt, as those of a plain {@code RestTemplate} do. */
  public void hourlyJob() {
    Instant begun = Instant.now();
    journal.step(instance, HOURLY, begun);
    try {
      URLConnection call = server.toURL().openConnection();
      call.setConnectTimeout(30_000);
      call.setReadTimeout(30_000);
      try (InputStream answer = call.getInputStream()) {
        while (answer.read() >= 0) {
          journal.step(instance, HOURLY, begun);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
