package io.pacekeeper.simulator.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.ImmutableSortedMultiset;
import com.google.common.collect.Multiset;
import io.pacekeeper.api.LossPolicy;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.PlanDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.simulator.chaos.Chaos;
import io.pacekeeper.simulator.cluster.RandomFeatures;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedNode;
import io.pacekeeper.simulator.cluster.SimulatedResources;
import io.pacekeeper.simulator.cluster.SimulationOptions;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.invariant.NobodyIsFencedWithoutCause;
import io.pacekeeper.simulator.seed.Seeds;
import io.pacekeeper.testkit.store.DocumentChange;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random histories with administrators' commands, tickets, external resources and succession plans.
 *
 * <p>Administrators forbid things amid faults. Callers also restart and move services, confirm
 * deaths, remove nodes and raise tokens. A caller may die or be cut off at any request, and every
 * service must run afterwards. Further histories add switchovers and the constraints of
 * administrators.
 */
@Tag("slow")
class CommandHistoriesTest {
  private static final Seeds SEEDS = Seeds.of(20, 1_000);

  /** What the histories contained. */
  private enum Seen {
    COMMAND,
    SUCCESS,
    CONSTRAINT,
    PLAN_USED
  }

  private final Multiset<Seen> seen = ConcurrentHashMultiset.create();
  private final Multiset<String> outcomes = ConcurrentHashMultiset.create();

  @Test
  void nothingBeginsThatASuccessfulCommandHasForbidden() {
    assertThat(
            SEEDS.stream()
                .parallel()
                .mapToObj(seed -> failure(seed, false))
                .flatMap(Optional::stream)
                .toList())
        .isEmpty();

    System.out.println(
        SEEDS.count() + " histories: " + seen + " " + ImmutableSortedMultiset.copyOf(outcomes));
    if (!SEEDS.isReplay()) {
      assertThat(outcomes).contains("RestartResource done");
      assertThat(seen.count(Seen.SUCCESS)).isGreaterThan(seen.count(Seen.COMMAND) / 2);
      assertThat(seen.count(Seen.PLAN_USED)).isGreaterThan((int) (SEEDS.count() / 50));
    }
  }

  @Test
  void everythingRunsAgainWithExtendedConstraintsAndSwitchovers() {
    Seeds seeds = Seeds.of(3, 50);
    assertThat(
            seeds.stream()
                .parallel()
                .mapToObj(seed -> failure(seed, true))
                .flatMap(Optional::stream)
                .toList())
        .isEmpty();
    System.out.println(
        seeds.count() + " histories: " + seen + " " + ImmutableSortedMultiset.copyOf(outcomes));
    if (!seeds.isReplay()) {
      assertThat(outcomes).contains("Switchover done");
      assertThat(seen).contains(Seen.CONSTRAINT, Seen.SUCCESS);
    }
  }

  private Optional<String> failure(long seed, boolean extended) {
    SeededRandom random = new SeededRandom(seed);
    boolean racing = seed % 4 != 0;
    SimulatedCluster cluster =
        new SimulatedCluster(extended ? withPromotable(random) : options(random, racing), random);
    cluster.history().keep(new NothingForbiddenBegins());
    cluster.history().keep(new NobodyIsFencedWithoutCause());
    cluster.history().keep((happening, world) -> count(happening));
    List<String> lines = new ArrayList<>();
    if (SEEDS.isReplay()) {
      cluster.history().listen(lines::add);
    }
    try (RandomCallers callers = new RandomCallers(cluster, outcomes::add)) {
      if (extended) {
        constrain(cluster, callers);
      } else {
        run(cluster, random, racing, callers);
      }
      if (extended || seed % 3 == 0) {
        abandonChanges(cluster, callers);
      }
      return Optional.empty();
    } catch (RuntimeException | Error e) {
      return Optional.of("-Dpacekeeper.seed=" + seed + " writes this history to target: " + e);
    } finally {
      if (SEEDS.isReplay()) {
        lines.add(0, cluster.options().toString());
        ClusterView view =
            ClusterView.of(cluster.store().log().documents().values(), cluster.wall());
        view.cib().resources().keySet().forEach(id -> lines.add(view.explain(id).toText()));
        write(Path.of("target", (extended ? "constraints-" : "commands-") + seed + ".log"), lines);
      }
    }
  }

  private static SimulationOptions options(SeededRandom random, boolean racing) {
    SimulationOptions drawn =
        random.chance(racing ? 0.9 : 0.3)
            ? SimulationOptions.small(random)
            : SimulationOptions.draw(random);
    return drawn.with(
        drawn.nodes(),
        new SimulatedResources(
            drawn.resources().once(),
            RandomFeatures.addTo(
                drawn.resources().definitions(), List.of(RandomCommands.TICKET), random)));
  }

  private static void run(
      SimulatedCluster cluster, SeededRandom random, boolean racing, RandomCallers callers) {
    // A node with an external resource has no plan.
    if (random.chance(racing ? 0.2 : 0.6)) {
      LossPolicy policy =
          random.pick(List.of(LossPolicy.STOP, LossPolicy.FREEZE, LossPolicy.FENCE));
      cluster.hosts().declare("address1", address -> address.ticket(RandomCommands.TICKET, policy));
    }
    RandomCommands commands = new RandomCommands(cluster);
    cluster.configure();
    commands.grantTicket();
    cluster.startAll();
    Chaos chaos = new Chaos(cluster);
    if (racing) {
      raceWithPlan(cluster, chaos, commands);
    } else {
      forbidAmidFaults(cluster, chaos, commands, callers);
    }
    callers.close();
    commands.end();
    chaos.end();
    cluster.hosts().behave();
    commands.grantTicket();
    assertHeals(cluster);
  }

  private static SimulationOptions withPromotable(SeededRandom random) {
    SimulationOptions drawn;
    do {
      drawn = options(random, false);
    } while (!drawn.resources().isPromotable("p"));
    return drawn;
  }

  /** First amid all faults, whose repair removes the constraints. Then they stay to the end. */
  private void constrain(SimulatedCluster cluster, RandomCallers callers) {
    SeededRandom random = cluster.random();
    if (random.chance(0.3)) {
      cluster.hosts().declare("address1", address -> {});
    }
    RandomCommands commands = new RandomCommands(cluster);
    RandomConstraints constraints = new RandomConstraints(cluster);
    cluster.configure();
    commands.grantTicket();
    cluster.startAll();
    cluster.runFor(Duration.ofSeconds(2));
    Chaos chaos = new Chaos(cluster);
    chaos.begin();
    commands.begin();
    for (int i = 0; i < 4; i++) {
      constraints.add();
      commands.banByRule();
      callers.switchover("p");
      cluster.runFor(Duration.ofMillis(random.between(500, 2_500)));
    }
    callers.close();
    commands.end();
    chaos.end();
    commands.grantTicket();
    assertHeals(cluster);

    for (int i = 0; i < 4; i++) {
      if (constraints.add()) {
        seen.add(Seen.CONSTRAINT);
      }
      callers.switchover("p");
      cluster.runFor(Duration.ofMillis(random.logBetween(5, 3_000)));
    }
  }

  /** Callers and nodes die, and no administrator repairs the documents afterwards. */
  private static void abandonChanges(SimulatedCluster cluster, RandomCallers callers) {
    SeededRandom random = cluster.random();
    callers.restart();
    for (int more = random.below(4); more > 0; more--) {
      cluster.runFor(Duration.ofMillis(random.logBetween(5, 2_000)));
      if (random.chance(0.3)) {
        SimulatedNode node = random.pick(cluster.nodes());
        cluster.happen(new Happening.Fault("kill " + node.name()));
        node.kill();
      } else {
        callers.issue();
      }
    }
    cluster.runFor(Duration.ofSeconds(3));
    callers.close();
    cluster.startAll();
    assertHeals(cluster);
  }

  private static void assertHeals(SimulatedCluster cluster) {
    cluster.runUntil(Duration.ofSeconds(90), () -> cluster.unrest(Duration.ZERO) == null);
    assertThat(cluster.unrest(Duration.ZERO)).as("90 s after the last fault").isNull();
  }

  /** A node with a plan dies or leaves at nearly the same time as a command is written. */
  private static void raceWithPlan(SimulatedCluster cluster, Chaos chaos, RandomCommands commands) {
    SeededRandom random = cluster.random();
    cluster.runUntil(
        Duration.ofSeconds(5),
        () ->
            cluster.store().log().documents().keySet().stream()
                .anyMatch(key -> key.kind() == DocumentKey.Kind.PLAN));
    chaos.race();
    cluster.queue().after(random.between(0, 300_000_000), commands::issue);
    cluster.runFor(Duration.ofMillis(random.chance(0.1) ? 4_000 : 400));
  }

  private static void forbidAmidFaults(
      SimulatedCluster cluster, Chaos chaos, RandomCommands commands, RandomCallers callers) {
    SeededRandom random = cluster.random();
    cluster.runFor(Duration.ofMillis(random.between(0, 2_000)));
    if (random.chance(0.7)) {
      // Slow and failing operations make others wait on their node.
      cluster.happen(new Happening.Fault("services misbehave"));
      cluster.behaviour().misbehave(random.pick(List.of(0.0, 0.2)), 0, 0.4);
    }
    chaos.begin();
    cluster.hosts().misbehave();
    commands.begin();
    for (int i = 0; i < 4; i++) {
      callers.issue();
      cluster.runFor(Duration.ofMillis(random.between(500, 2_500)));
    }
  }

  private void count(Happening happening) {
    if (happening instanceof Happening.CommandIssued) {
      seen.add(Seen.COMMAND);
    } else if (happening instanceof Happening.CommandSucceeded) {
      seen.add(Seen.SUCCESS);
    } else if (happening instanceof Happening.Written written) {
      for (DocumentChange change : written.changes()) {
        Stored after = change.after();
        if (after != null && after.document() instanceof PlanDocument plan && plan.isUsed()) {
          seen.add(Seen.PLAN_USED);
        }
      }
    }
  }

  private static void write(Path file, List<String> lines) {
    try {
      Files.write(file, lines);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
