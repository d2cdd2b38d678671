package io.pacekeeper.lab.application;

import io.pacekeeper.api.Resource;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.api.admin.SavedCheckpoints;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobLedger.Span;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.lab.application.Fact.Kind;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** The code of each {@link LabJob}. */
record Jobs(Recorder recorder, String store) {
  private static final Duration PIECE = Duration.ofMillis(300);
  private static final Duration REPORT = Duration.ofMinutes(2);

  List<Resource> resources() {
    Job billing =
        hasDatabase()
            ? job(LabJob.BILLING, this::bill).exactlyOnce(true)
            : job(LabJob.BILLING, Jobs::work).repeatInterrupted(true);
    return List.of(
        job(LabJob.POLL, Jobs::work).makesUpForEarlier(true).build(),
        job(LabJob.REPORT, Jobs::report).repeatInterrupted(true).makesUpForEarlier(true).build(),
        billing.catchUp(1_000).build());
  }

  private Job job(LabJob job, Job.Body body) {
    return Job.fixedRate(
        job.id(),
        job.period(),
        run -> {
          long due = run.dueTime().toEpochMilli();
          recorder.note(Kind.BEGAN, job.id(), run.fencingToken(), due, run.attempt());
          Kind end = Kind.THREW;
          try {
            body.run(run);
            end = Kind.RETURNED;
          } finally {
            recorder.note(end, job.id(), run.fencingToken(), due, run.attempt());
          }
        });
  }

  private static void work(JobRun run) throws InterruptedException {
    run.activation().timer().pause(PIECE);
  }

  /** A repetition does only the rest, or no run would end between two faults. */
  private static void report(JobRun run) throws InterruptedException {
    do {
      run.throwIfAskedToEnd();
      work(run);
    } while (Instant.now().isBefore(run.dueTime().plus(REPORT)));
  }

  /** The table has no key, so only Pacekeeper keeps a due time from having two rows. */
  private void bill(JobRun run) throws SQLException, InterruptedException {
    try (Connection db = connect();
        Statement insert = db.createStatement()) {
      db.setAutoCommit(false);
      run.complete(db);
      insert.execute("insert into charge values (" + run.dueTime().toEpochMilli() + ")");
      work(run);
      db.commit();
    }
  }

  /** Records what {@code pk job history} would show of each job, and the rows of the billing. */
  void account(ClusterAdmin admin) throws SQLException {
    for (LabJob job : LabJob.values()) {
      SavedCheckpoints saved = admin.checkpoints(job.id()).get(0);
      JobStatus status = JobStatus.of(saved.values()).orElseThrow();
      JobLedger ledger = JobLedger.of(saved).orElseThrow();
      List<Span> listed = new ArrayList<>(ledger.skipped());
      listed.addAll(ledger.dropped());
      recorder.note(Kind.ABANDONED, job.id(), 0, listed.stream().mapToLong(Span::count).sum(), "");
      ledger.open().forEach(open -> listed.add(new Span(open.first(), open.last(), open.count())));
      if (job == LabJob.BILLING && hasDatabase()) {
        recorder.note(Kind.ROWS, job.id(), 0, 0, rows());
      }
      Instant pending =
          status.isRunning() || status.retryAt() != null
              ? status.last().dueTime()
              : status.nextDue();
      recorder.note(
          Kind.ACCOUNT,
          job.id(),
          0,
          pending.toEpochMilli(),
          String.join(" ", listed.stream().map(Jobs::text).toList()));
    }
  }

  private static String text(Span span) {
    return span.first().toEpochMilli() + "," + span.last().toEpochMilli() + "," + span.count();
  }

  private String rows() throws SQLException {
    try (Connection db = connect();
        Statement query = db.createStatement();
        ResultSet rows =
            query.executeQuery("select coalesce(string_agg(due::text, ' '), '') from charge")) {
      rows.next();
      return rows.getString(1);
    }
  }

  private boolean hasDatabase() {
    return store.startsWith("jdbc:");
  }

  /**
   * With loginTimeout, the driver connects on another thread, so that an interrupt ends the wait.
   */
  private Connection connect() throws SQLException {
    return DriverManager.getConnection(
        store + "&targetServerType=primary&connectTimeout=2&loginTimeout=10&socketTimeout=30");
  }
}
