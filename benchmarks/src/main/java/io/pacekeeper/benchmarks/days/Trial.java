package io.pacekeeper.benchmarks.days;

import io.pacekeeper.benchmarks.failover.Waits;
import io.pacekeeper.benchmarks.jobs.Journal;
import io.pacekeeper.benchmarks.jobs.Peers;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.programs.TcpProxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** One day of one contender, with a database of its own. */
final class Trial {
  /** The least time that the instances have for their start. */
  private static final Duration LEAD = Duration.ofSeconds(45);

  private final Day day;
  private final Contender contender;
  private final Path folder;
  private final Journal journal;
  private final CountDownLatch started = new CountDownLatch(1);

  Trial(Day day, Contender contender, Path folder) {
    this.day = day;
    this.contender = contender;
    this.folder = folder;
    journal = new Journal(folder.resolve("journal"));
  }

  /** Waits until the instances are up, or the trial has failed. */
  void awaitStart() throws InterruptedException {
    if (!started.await(5, TimeUnit.MINUTES)) {
      throw new IllegalStateException("the trial in " + folder + " has not started");
    }
  }

  Counts run() throws Exception {
    try (PostgresServer database = new PostgresServer();
        TcpProxy network = new TcpProxy(database.address());
        SlowServer server = new SlowServer()) {
      Files.createDirectory(folder);
      database.query(Peers.TABLES);
      database.query("create table booking (begun bigint)");
      Instant first = beginOfPeriod(Instant.now().plus(LEAD).plus(Work.PERIOD));
      try (Instances instances = new Instances(folder, arguments(network, server, first))) {
        instances.start();
        started.countDown();
        awaitBothAtWork(database, server, first);
        Instant end = Instant.now().plus(day.watched());
        System.err.println(day + " begins for " + contender + " at " + Instant.now());
        day.happen(database, network, instances);
        while (Instant.now().isBefore(end)) {
          instances.replaceEnded();
          TimeUnit.SECONDS.sleep(1);
        }
        instances.replaceEnded();
        List<Warning> warnings = Warning.readAll(instances.logs());
        // The period in which the trial ends may still get its run.
        return new Counts(
            instances.halts(),
            Counts.overlaps(journal.runs()),
            Losses.of(
                new Losses.DueTimes(first, Work.PERIOD, beginOfPeriod(end.minusSeconds(5))),
                bookings(database),
                Warning.naming(Work.FREQUENT, warnings)),
            Losses.of(
                new Losses.DueTimes(first, Duration.ofHours(1), end),
                server.answered(),
                Warning.naming(Work.HOURLY, warnings)));
      }
    } finally {
      started.countDown();
    }
  }

  private List<String> arguments(TcpProxy network, SlowServer server, Instant first) {
    ZonedDateTime due = first.atZone(ZoneOffset.UTC);
    List<String> all =
        new ArrayList<>(
            List.of(
                contender.name(),
                "--spring.application.name=days",
                "--spring.datasource.url=jdbc:postgresql://%s/postgres"
                    .formatted(network.connectString()),
                "--spring.datasource.username=postgres",
                "--days.journal=" + journal.file(),
                "--days.server=" + server.url(),
                "--days.hourly-cron=%s %s * * * *".formatted(due.getSecond(), due.getMinute())));
    all.addAll(contender.properties);
    return all;
  }

  /** Returns when one period has gone well, and the next run is in its slow statement. */
  private static void awaitBothAtWork(PostgresServer database, SlowServer server, Instant first)
      throws Exception {
    if (Instant.now().isAfter(first)) {
      throw new IllegalStateException("the start took too long: use a quiet machine");
    }
    Instant second = first.plus(Work.PERIOD);
    TimeUnit.MILLISECONDS.sleep(Duration.between(Instant.now(), second).toMillis());
    if (!server.wasCalled() || bookings(database).stream().allMatch(first::isAfter)) {
      throw new IllegalStateException("a job has not run before the fault: see its logs");
    }
    String running =
        "select pid from pg_stat_activity where state = 'active' and query = '%s' and clock_timestamp() - query_start < '2 s'"
            .formatted(Work.SLOW_STATEMENT);
    Waits.await(
        "a run in its statement",
        () -> {
          // Each look starts a process of the server.
          TimeUnit.MILLISECONDS.sleep(250);
          return !database.query(running).isEmpty();
        });
  }

  /** Returns when the runs of the frequent job began that have committed. */
  private static List<Instant> bookings(PostgresServer database) throws SQLException {
    return database.query("select begun from booking").stream()
        .map(millis -> Instant.ofEpochMilli(Long.parseLong(millis)))
        .toList();
  }

  private static Instant beginOfPeriod(Instant time) {
    return Instant.ofEpochMilli(time.toEpochMilli() - time.toEpochMilli() % Work.PERIOD.toMillis());
  }
}
