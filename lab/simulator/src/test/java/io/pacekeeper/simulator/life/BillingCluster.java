package io.pacekeeper.simulator.life;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.admin.AskNodes;
import io.pacekeeper.core.admin.RunJob;
import io.pacekeeper.core.admin.Verb;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.engine.JobRules;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.jobs.status.LedgerText;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedAdministrator;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedResources;
import io.pacekeeper.simulator.cluster.SimulationOptions;
import io.pacekeeper.simulator.invariant.DecisionsCanBeRepeated;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.invariant.NothingStartsWhileUnclean;
import io.pacekeeper.simulator.job.SimulatedJobs;
import io.pacekeeper.testkit.store.SimulatedStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Simulated nodes with jobs of each kind, a judge for each, and an administrator. */
final class BillingCluster implements SimulatedJobs.Application {
  private static final Pattern RUN = Pattern.compile("pk job run (\\S+) --(open|due)");
  private static final Pattern DROP =
      Pattern.compile("drop the rest with pk resource cleanup (\\S+)");

  final SimulatedCluster cluster;
  final SimulatedJobs jobs;
  final Map<String, DueTimeJudge> judges = new TreeMap<>();

  /** The schedule of the jobs that start from now on. */
  DueTimeJudge.Minutes schedule;

  BillingCluster(long seed, DueTimeJudge.Minutes schedule) {
    this.schedule = schedule;
    for (int catchUp : List.of(0, 1, 1000)) {
      for (boolean once : List.of(true, false)) {
        String id = (once ? "billing" : "report") + catchUp;
        judges.put(id, new DueTimeJudge(id, catchUp, once));
      }
    }
    List<ResourceDefinition> declared =
        judges.keySet().stream()
            .map(id -> Job.fixedRate(id, ofMinutes(1), run -> {}).build().definition())
            .toList();
    cluster =
        new SimulatedCluster(
            SimulationOptions.defaults(List.of())
                .with(3, new SimulatedResources(declared.size(), declared)),
            new SeededRandom(seed));
    cluster.history().omit(DecisionsCanBeRepeated.class);
    // Nobody can confirm the death of a node that the store has forgotten.
    cluster.history().omit(NothingStartsWhileUnclean.class);
    cluster
        .history()
        .keep((happening, world) -> {
          if (happening instanceof Happening.Written written) {
            written.changes().forEach(change -> judge(change.after()));
          }
        });
    jobs = SimulatedJobs.of(cluster, List.copyOf(judges.keySet()), ofMinutes(1), this);
    cluster.supervise(false);
    cluster.configure();
    cluster.startAll();
    cluster.runFor(ofSeconds(30));
  }

  private void judge(Stored stored) {
    if (stored != null && stored.document() instanceof CheckpointsDocument record) {
      JobStatus.of(record.values())
          .ifPresent(status ->
              judges
                  .get(stored.key().node())
                  .stored(status, LedgerText.parse(record.ledger()), record.savedAt()));
    }
  }

  @Override
  public JobRules starts(String id, Instant asOf) {
    DueTimeJudge judge = judges.get(id);
    judge.starts(schedule, asOf);
    return new JobRules(
        schedule.schedule(),
        judge.catchUp,
        false,
        0,
        ofSeconds(10),
        ofSeconds(1),
        false,
        Integer.MAX_VALUE,
        null,
        judge.exactlyOnce,
        false);
  }

  @Override
  public void succeeded(String id, Instant due) {
    judges.get(id).returned(due);
  }

  /** Lets the store lose what happens meanwhile: by a promotion, or else by a restored dump. */
  void lose(Runnable meanwhile, boolean promotion) {
    SimulatedStore.Backup backup = cluster.store().backup();
    List<Runnable> back = judges.values().stream().map(one -> one.backUp(promotion)).toList();
    meanwhile.run();
    back.forEach(Runnable::run);
    if (promotion) {
      cluster.promote(backup);
    } else {
      cluster.restore(backup, true);
    }
    cluster.runFor(ofSeconds(30));
  }

  ClusterStatus status() {
    return ClusterView.of(cluster.store().readAll(), cluster.wall()).status();
  }

  /** Does what the warnings of the jobs say. */
  void followTheStatus() {
    for (String warning : status().warnings()) {
      Matcher run = RUN.matcher(warning);
      if (!run.find()) {
        continue;
      }
      RunJob job = new RunJob(run.group(1), null);
      if (run.group(2).equals("open")) {
        command(job.ofOpen(null));
        continue;
      }
      DueTimeJudge data = judges.get(run.group(1));
      List<Instant> missing = data.open().stream().filter(due -> !data.isBilled(due)).toList();
      missing.forEach(due -> command(job.ofOpen(due)));
      Matcher drop = DROP.matcher(warning);
      if (missing.isEmpty() && drop.find()) {
        command(AskNodes.cleanup(drop.group(1), null));
      }
    }
  }

  void command(Verb verb) {
    SimulatedAdministrator.Step step = cluster.administrator().attempt(verb);
    cluster.runFor(Duration.ofMillis(200));
    if (step != null && step.plan().undo() != null) {
      cluster.administrator().undo(step);
    }
  }
}
