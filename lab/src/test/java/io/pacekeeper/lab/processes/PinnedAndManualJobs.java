package io.pacekeeper.lab.processes;

import static java.nio.file.StandardOpenOption.APPEND;

import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.annotation.Location;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.lab.processes.UpgradedCluster.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * Two jobs that run each second on any node, until a new version of the application pins one and
 * runs the other only on request. Releases up to 0.9.0 refuse the annotations of that version.
 */
final class PinnedAndManualJobs {
  static final String PINNED = "export";
  static final String MANUAL = "reminder";

  /** The only node of the pinned job. */
  static final String HOME = "node2";

  /** A JVM that starts while this file exists has the new version. */
  static final String ANNOTATED = "annotated";

  /** The runs of the manual job fail while this file exists. */
  static final String JAM = "jam";

  /** For each run: its job, its due time, its attempt and its node. */
  static final String RUNS = "pinned-and-manual-runs";

  private static final String EACH_SECOND = "* * * * * *";
  private static final int CATCH_UP = 1_000;

  private final String node;
  private final Path folder;

  @Location(rule = "#uname ne " + HOME, score = -Score.INFINITY)
  final class Exports {
    @HaJob(value = PINNED, cron = EACH_SECOND, catchUp = CATCH_UP)
    void export(JobRun run) throws IOException {
      note(PINNED, run);
    }
  }

  final class Reminders {
    @HaJob(value = MANUAL, cron = "@manual", catchUp = CATCH_UP)
    void remind(JobRun run) throws IOException {
      note(MANUAL, run);
      if (Files.exists(folder.resolve(JAM))) {
        throw new IOException("the printer is jammed");
      }
    }
  }

  private PinnedAndManualJobs(String node, Path folder) {
    this.node = node;
    this.folder = folder;
  }

  static List<Resource> of(String node, Path folder) {
    PinnedAndManualJobs jobs = new PinnedAndManualJobs(node, folder);
    return Files.exists(folder.resolve(ANNOTATED))
        ? Stream.of(jobs.new Exports(), jobs.new Reminders())
            .flatMap(one -> Job.annotated(one).stream())
            .toList()
        : List.of(jobs.scheduled(PINNED), jobs.scheduled(MANUAL));
  }

  static List<Run> runs(Path folder, String job) throws IOException {
    return Files.readAllLines(folder.resolve(RUNS)).stream()
        .map(line -> line.split(" ", -1))
        .filter(line -> line[0].equals(job))
        .map(line -> new Run(Instant.parse(line[1]), Integer.parseInt(line[2]), line[3]))
        .toList();
  }

  private Resource scheduled(String job) {
    return Job.cron(job, EACH_SECOND, run -> note(job, run)).catchUp(CATCH_UP).build();
  }

  private void note(String job, JobRun run) throws IOException {
    Files.writeString(
        folder.resolve(RUNS),
        "%s %s %s %s\n".formatted(job, run.dueTime(), run.attempt(), node),
        APPEND);
  }
}
