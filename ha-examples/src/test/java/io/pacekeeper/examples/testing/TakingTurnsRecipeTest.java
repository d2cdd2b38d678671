package io.pacekeeper.examples.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The recipe for two jobs that never run together. The combined job gets the more frequent of the
 * two schedules, and an import that is due during a long report runs afterwards. The tasks share
 * their options and their history, so you cannot pause one alone.
 */
@HaCluster(nodes = 2)
@Tag("slow")
class TakingTurnsRecipeTest {
  static Resource books(Job.Body hourlyImport, Job.Body dailyReport) {
    Job.Body both =
        run -> {
          Checkpoints checkpoints = run.activation().checkpoints();
          String today = LocalDate.ofInstant(run.dueTime(), ZoneOffset.UTC).toString();
          hourlyImport.run(run);
          if (today.compareTo(checkpoints.get("reported").orElse("")) > 0) {
            dailyReport.run(run);
            checkpoints.save("reported", today);
          }
        };
    return Job.cron("books", "@hourly", ZoneOffset.UTC, both).makesUpForEarlier(true).build();
  }

  private final List<String> events = new CopyOnWriteArrayList<>();

  private Job.Body task(String name, Duration time) {
    return run -> {
      events.add(name + " begins");
      run.activation().timer().pause(time);
      events.add(name + " ends");
    };
  }

  @Test
  void anImportWaitsForALongReportAndACrashRepeatsOnlyAnUnfinishedReport(TestCluster cluster) {
    cluster.start(node ->
        node.resource(
            books(task("import", Duration.ofMinutes(1)), task("report", Duration.ofMinutes(70)))));

    cluster.advance(Duration.ofMinutes(65));
    String first = cluster.awaitActive("books");
    cluster.crash(first);
    cluster.restart(first);
    // The report begins anew at 02:01, so it is still running when the import of 03:00 is due.
    cluster.advance(Duration.ofMinutes(135));
    cluster.crash(cluster.awaitActive("books"));
    cluster.advance(Duration.ofMinutes(45));

    assertThat(events)
        .containsExactly(
            "import begins",
            "import ends",
            "report begins",
            "import begins",
            "import ends",
            "report begins",
            "report ends",
            "import begins",
            "import ends",
            "import begins",
            "import ends");
  }

  @Test
  void theReportRunsAgainOnTheNextDay(TestCluster cluster) {
    cluster.start(
        node -> node.resource(books(run -> events.add("import"), run -> events.add("report"))));

    cluster.advance(Duration.ofHours(24).plusMinutes(1));

    assertThat(Collections.frequency(events, "import")).isEqualTo(24);
    assertThat(Collections.frequency(events, "report")).isEqualTo(2);
  }
}
