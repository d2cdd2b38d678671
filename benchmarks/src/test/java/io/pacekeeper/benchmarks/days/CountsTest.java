package io.pacekeeper.benchmarks.days;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.benchmarks.jobs.Journal.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CountsTest {
  /** Due at the seconds 100, 120, 140, 160 and 180. */
  private static final Losses.DueTimes TIMES =
      new Losses.DueTimes(
          Instant.ofEpochSecond(100), Duration.ofSeconds(20), Instant.ofEpochSecond(200));

  @Test
  void aLateRunCountsOnlyForThePeriodInWhichItBegan() {
    assertThat(Losses.of(TIMES, at(100, 139, 140, 165, 199), at())).isEqualTo(new Losses(5, 0, 0));
    assertThat(Losses.of(TIMES, at(99, 140, 141, 160, 180), at())).isEqualTo(new Losses(5, 2, 2));
  }

  @Test
  void aWarningCoversOnlyItsOwnSeriesOfLosses() {
    List<Instant> finished = at(100, 160);

    assertThat(Losses.of(TIMES, finished, at(119))).isEqualTo(new Losses(5, 3, 3));
    assertThat(Losses.of(TIMES, finished, at(120))).isEqualTo(new Losses(5, 3, 1));
    assertThat(Losses.of(TIMES, finished, at(179))).isEqualTo(new Losses(5, 3, 1));
    assertThat(Losses.of(TIMES, finished, at(180))).isEqualTo(new Losses(5, 3, 2));
    assertThat(Losses.of(TIMES, finished, at(150, 230))).isEqualTo(new Losses(5, 3, 0));
  }

  @Test
  void aRunOverlapsIfAnEarlierOneOfItsJobTakesAnotherStep() {
    Run hung = new Run("one", "a", 0, 0, 0);
    Run slow = new Run("two", "a", 10, 10, 30);
    Run ofOtherJob = new Run("one", "b", 15, 15, 40);
    Run beside = new Run("one", "a", 20, 20, 25);

    assertThat(Counts.overlaps(List.of(hung, slow, ofOtherJob))).isZero();
    assertThat(Counts.overlaps(List.of(hung, slow, ofOtherJob, beside))).isOne();
  }

  @Test
  void aWarningHasItsLevelAndNamesTheJobInItsMessageOrStackTrace(@TempDir Path folder)
      throws IOException {
    Path log =
        Files.writeString(
            folder.resolve("log"),
            """
            {"@timestamp":"1970-01-01T00:00:01Z","level":"INFO","message":"hourlyJob skips"}
            {"@timestamp":"1970-01-01T00:00:02Z","level":"WARN","message":"no database"}
            {"@timestamp":"1970-01-01T01:00:03+01:00","level":"WARN","message":"hourlyJob failed"}
            {"@timestamp":"1970-01-01T00:00:04Z","level":"ERROR","stack_trace":"at hourlyJob"}
            {"@timestamp":"1970-01-01T00:00:05Z","level":"ERROR","message":"hourlyJob is cut\
            """);

    assertThat(Warning.naming("hourlyJob", Warning.readAll(List.of(log)))).isEqualTo(at(3, 4));
  }

  private static List<Instant> at(int... seconds) {
    return IntStream.of(seconds).mapToObj(Instant::ofEpochSecond).toList();
  }
}
