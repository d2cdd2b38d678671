package io.pacekeeper.cli.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.jobs.engine.CronSchedule;
import io.pacekeeper.jobs.engine.JobOverview;
import io.pacekeeper.jobs.status.JobStatus;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobListTest {
  @ParameterizedTest
  @CsvSource({"OVERDUE, 1, true", "OVERDUE, -1, false", "WAITING, 1, false"})
  void anOverdueJobWhoseNextRunIsStillToComeNamesTheClock(
      JobOverview.State state, int days, boolean named) {
    var status =
        new JobStatus("every 24h", Instant.now().plus(Duration.ofDays(days)), null, null, null, 0);
    var job = new JobOverview("report", state, "node1", status, null, null, 0, null);

    assertThat(JobList.nextRun(job, status, /* paused= */ false).contains("clock"))
        .isEqualTo(named);
  }

  @Test
  void aManualJobRunsNextOnRequest() {
    var status = new JobStatus("@manual in UTC", CronSchedule.NEVER, null, null, null, 0);
    var job =
        new JobOverview("report", JobOverview.State.WAITING, "node1", status, null, null, 0, null);

    assertThat(JobList.nextRun(job, status, /* paused= */ false)).isEqualTo("on request");
  }
}
