package io.pacekeeper.compatibility.field;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.annotation.Location;
import io.pacekeeper.compatibility.Release;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.engine.Schedule;
import io.pacekeeper.jobs.status.JobStatus;
import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The schedules and pins of jobs that a release has stored keep their meaning. */
class StoredJobsTest {
  private static final Instant NOON = Instant.parse("2027-01-04T12:00:00Z");

  @Location(rule = "#uname ne node1 and #uname ne node2", score = -Score.INFINITY)
  public static class Exports {
    @HaJob(value = "export", cron = "@manual")
    public void write() {}
  }

  @ParameterizedTest
  @EnumSource(from = "V0_10_0")
  void aPinnedJobHasTheDefinitionThatItsCodeDeclaresToday(Release release) throws IOException {
    DeclaredDocument declared =
        (DeclaredDocument)
            new JsonFormats.Documents(Kind.DECLARED)
                .read(stored(release, "declared with a pinned job"));

    assertThat(declared.declarations().resources().get("export"))
        .isEqualTo(Job.annotated(new Exports()).get(0).definition());
  }

  @ParameterizedTest
  @EnumSource(from = "V0_10_0")
  void aManualJobIsNeverDue(Release release) throws IOException {
    JobStatus status = job(release, "job that runs on request").status();

    assertThat(dueAfterNoon(status.schedule()))
        .isEqualTo(status.nextDue())
        .hasToString("9999-01-01T00:00:00Z");
  }

  @ParameterizedTest
  @EnumSource(from = "V0_10_0")
  void aCronScheduleKeepsItsZoneAndAFixedRateItsPeriod(Release release) throws IOException {
    JobFormat.Job job = job(release, "job");

    assertThat(dueAfterNoon(job.status().schedule())).isEqualTo("2027-01-05T02:00:00Z");
    assertThat(job.ledger().open())
        .extracting(times -> dueAfterNoon(times.schedule()))
        .containsExactly(NOON.plusSeconds(60), NOON.plusSeconds(60));
  }

  private static Instant dueAfterNoon(String schedule) {
    return Schedule.parse(schedule).after(NOON, NOON);
  }

  private static JobFormat.Job job(Release release, String name) throws IOException {
    return new JobFormat().read(stored(release, name));
  }

  private static ObjectNode stored(Release release, String name) throws IOException {
    return Sample.of(release).stream()
        .filter(one -> one.name().equals(name))
        .findAny()
        .orElseThrow()
        .stored();
  }
}
