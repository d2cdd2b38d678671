package io.pacekeeper.jobs.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.jobs.status.JobStatus;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunTextTest {
  @ParameterizedTest
  @CsvSource({"2, succeeded on node1 after 2s", "-150, succeeded on node1"})
  void aRunHasADurationUnlessItsClockWasSetBack(int seconds, String text) {
    Instant began = Instant.EPOCH;
    var run =
        new JobLedger.Entry(
            began,
            1,
            "node1",
            began,
            began.plusSeconds(seconds),
            JobStatus.Result.SUCCEEDED,
            null,
            false,
            List.of());

    assertThat(RunText.result(run)).isEqualTo(text);
  }
}
