package io.pacekeeper.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.ShardPlacement;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.scheduler.correction.Search;
import io.pacekeeper.core.scheduler.engine.SchedulingResult;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.runtime.annotation.AnnotatedResource;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * The scheduler needs no engine for what users declare with all defaults. If this fails after a new
 * option or default, see {@code ShortcutTerms}.
 */
class DefaultsTakeTheShortcutTest {
  @HaResource("annotated")
  public static class Service {
    @Start
    public void start() {}

    @Stop
    public void stop() {}

    @Monitor(interval = "10s")
    public boolean works() {
      return true;
    }
  }

  @HaResource("ledger")
  public static class ServiceWithJobs extends Service {
    @HaJob(value = "compact", fixedRate = "1h")
    public void compact() {}

    @HaJob(value = "statement", fixedDelay = "1h")
    public void statement() {}
  }

  public static class Jobs {
    @HaJob(value = "report", fixedRate = "1h")
    public void report() {}
  }

  @Test
  void services() {
    assertThat(
            leftToTheEngine(
                List.of(
                    Resource.whileOpen("open", activation -> () -> {}).build(),
                    Resource.whileRunning("running", () -> {}).build(),
                    AnnotatedResource.of(new Service()))))
        .isEmpty();
  }

  @Test
  void jobs() {
    List<Resource> jobs = new ArrayList<>(Job.annotated(new Jobs()));
    jobs.add(Job.cron("nightly", "0 0 3 * * *", ZoneOffset.UTC, run -> {}).build());
    jobs.add(Job.fixedRate("rate", Duration.ofHours(1), run -> {}).build());
    jobs.add(Job.fixedDelay("delay", Duration.ofHours(1), run -> {}).build());

    assertThat(leftToTheEngine(jobs)).isEmpty();
  }

  @Test
  void aServiceWithItsOwnJobs() {
    ServiceWithJobs service = new ServiceWithJobs();
    List<Resource> all = new ArrayList<>(AnnotatedResource.jobsOf(service));
    all.add(AnnotatedResource.of(service));

    assertThat(all).hasSize(3);
    assertThat(leftToTheEngine(all)).isEmpty();
  }

  /** Decides about a node on which all these resources run. */
  private static List<String> leftToTheEngine(List<Resource> resources) {
    SortedMap<String, ResourceDefinition> definitions = new TreeMap<>();
    SortedMap<String, ResourceState> states = new TreeMap<>();
    for (Resource resource : resources) {
      String id = resource.definition().id();
      definitions.put(id, resource.definition());
      states.put(id, new ResourceState(ResourceState.Phase.STARTED, 1, 0, null));
    }
    NodeState node =
        new NodeState(
            "node1",
            NodeState.Membership.ONLINE,
            /* standby= */ false,
            /* maintenance= */ false,
            /* leaving= */ false,
            /* attributes= */ new TreeMap<>(),
            new TreeSet<>(definitions.keySet()),
            states,
            /* obstacle= */ null,
            /* capacity= */ new TreeMap<>(),
            /* released= */ new TreeMap<>(),
            /* lastingScores= */ Map.of(),
            /* restarting= */ Set.of());
    Cib cib =
        new Cib(
            ClusterOptions.DEFAULTS,
            definitions,
            new TreeMap<>(Map.of(node.name(), node)),
            /* circles= */ new TreeMap<>(),
            /* tickets= */ new TreeMap<>(),
            /* restless= */ Set.of(),
            ShardPlacement.NONE,
            ConstraintGraph.of(definitions),
            /* lastPrimaries= */ List.of(),
            /* replicaScores= */ List.of());
    SchedulingResult decided = new Search(Instant.EPOCH, false).decide(cib);
    assertThat(decided.steps()).isEmpty();
    return decided.decision().working().resources().stream().map(WorkingResource::id).toList();
  }
}
