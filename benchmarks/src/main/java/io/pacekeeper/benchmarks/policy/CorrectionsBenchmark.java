package io.pacekeeper.benchmarks.policy;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.scheduler.Scheduler;
import io.pacekeeper.core.scheduler.Transition;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/**
 * A decision of a live cluster in which the corrections have work. Every resource is in a group of
 * two services and a job. A node has come back that some groups prefer, one of them in a run, and a
 * start has failed on every node.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(3)
@Warmup(iterations = 8, time = 3)
@Measurement(iterations = 9, time = 1)
public class CorrectionsBenchmark {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final int NODES = 8;
  private static final int RETURNING_GROUPS = 3;
  private static final Failure FAILURE =
      new Failure(
          Operation.START,
          OnFail.RESTART,
          false,
          "no connection",
          NOW,
          new Failure.Retry(NOW, /* due= */ true, /* spent= */ false, /* afterDeath= */ false));

  /** How many groups. */
  @Param({"100", "1000"})
  public int groups;

  private Cib cib = cib(0);

  /** Makes the cluster. */
  @Setup
  public void makeCluster() {
    cib = cib(groups);
    System.out.println("runs of the engine: " + schedule().enginePasses());
  }

  /** Decides. */
  @Benchmark
  public Transition schedule() {
    return Scheduler.schedule(cib, NOW);
  }

  private static Cib cib(int groups) {
    SortedMap<String, ResourceDefinition> definitions = new TreeMap<>();
    List<SortedMap<String, ResourceState>> states =
        Stream.<SortedMap<String, ResourceState>>generate(TreeMap::new).limit(NODES).toList();
    ResourceState started = new ResourceState(Phase.STARTED, 1, 0, null);
    for (int group = 0; group < groups; group++) {
      for (int position = 1; position <= 3; position++) {
        String id = "member-" + group + "-" + position;
        Resource.Builder member = service(id).group("group-" + group, position);
        member.prefers("node0", group < RETURNING_GROUPS ? 1000 : 0);
        definitions.put(id, (position == 3 ? member.job() : member).build().definition());
        states
            .get(1 + group % (NODES - 1))
            .put(id, group == 0 && position == 3 ? started.withDelay() : started);
      }
    }
    definitions.put("broken", service("broken").build().definition());
    SortedMap<String, NodeState> nodes = new TreeMap<>();
    for (int n = 0; n < NODES; n++) {
      states.get(n).put("broken", new ResourceState(Phase.STOPPED, 1 + n, Score.INFINITY, FAILURE));
      nodes.put(
          "node" + n,
          new NodeState(
              "node" + n,
              Membership.ONLINE,
              /* standby= */ false,
              /* maintenance= */ false,
              /* leaving= */ false,
              new TreeMap<>(),
              new TreeSet<>(definitions.keySet()),
              states.get(n),
              /* obstacle= */ null,
              ImmutableSortedMap.of(),
              ImmutableSortedMap.of(),
              Map.of(),
              /* restarting= */ Set.of()));
    }
    return Cibs.of(definitions, nodes);
  }

  private static Resource.Builder service(String id) {
    return Resource.whileOpen(id, activation -> () -> {});
  }
}
