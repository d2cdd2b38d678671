package io.pacekeeper.web;

import static io.pacekeeper.jobs.status.JobStatus.Result.FAILED;
import static io.pacekeeper.jobs.status.JobStatus.Result.RUNNING;
import static io.pacekeeper.jobs.status.JobStatus.Result.SUCCEEDED;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.jobs.engine.JobHistory;
import io.pacekeeper.jobs.engine.JobOverview;
import io.pacekeeper.jobs.engine.JobOverview.State;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.jobs.status.JobStatus.Result;
import io.pacekeeper.web.JobSpan.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What the time line marks for a job that is due every ten minutes. */
class JobSpanTest {
  private static Instant at(int minute) {
    return Instant.EPOCH.plus(Duration.ofMinutes(minute));
  }

  /** The known runs begin at minute 10, 20 and so on, and take a minute. */
  private static List<JobSpan> spans(State state, int failures, Result... results) {
    List<JobLedger.Entry> runs = new ArrayList<>();
    int due = 10;
    for (Result result : results) {
      Instant end = result == RUNNING ? null : at(due + 1);
      runs.add(
          0,
          new JobLedger.Entry(at(due), 1, "node1", at(due), end, result, null, false, List.of()));
      due += 10;
    }
    JobLedger.Entry last = runs.get(0);
    var run = new JobStatus.Run(last.dueTime(), 1, last.began(), last.ended(), last.result(), "");
    var status = new JobStatus("every 10m", at(due), null, run, at(-99), failures);
    var job = new JobOverview("report", state, "node1", status, null, null, 0, null);
    return JobSpan.of(
        new JobHistory(job, new JobLedger(runs, null, List.of(), null, List.of())), at(60));
  }

  @Test
  void aGoodJobHasNoMark() {
    assertThat(spans(State.WAITING, 0, SUCCEEDED, SUCCEEDED)).isEmpty();
  }

  @Test
  void failuresAreMarkedUntilTheNextSuccess() {
    assertThat(spans(State.WAITING, 1, FAILED, FAILED, SUCCEEDED, FAILED))
        .containsExactly(
            new JobSpan(Kind.FAILING, at(10), at(31)), new JobSpan(Kind.FAILING, at(40), null));
  }

  @Test
  void moreFailuresThanTheLedgerKeepsReachBackToTheLastSuccess() {
    assertThat(spans(State.WAITING, 12, FAILED, FAILED))
        .containsExactly(new JobSpan(Kind.FAILING, at(-99), null));
  }

  @Test
  void aHungRunIsMarkedAndSoIsTheWaitOfTheNext() {
    assertThat(spans(State.OVERDUE, 0, RUNNING))
        .containsExactly(
            new JobSpan(Kind.RUNNING, at(10), null), new JobSpan(Kind.OVERDUE, at(20), null));
  }
}
