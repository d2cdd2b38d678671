package io.pacekeeper.simulator.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.LossPolicy;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.OperationDefinition;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.admin.AskNodes;
import io.pacekeeper.core.admin.SetTicket;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.TicketStatus;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.ServiceBehaviour.Course;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedMachine.Trouble;
import io.pacekeeper.simulator.cluster.SimulatedNode;
import io.pacekeeper.simulator.cluster.SimulatedResources;
import io.pacekeeper.simulator.cluster.SimulationOptions;
import io.pacekeeper.simulator.invariant.NobodyIsFencedWithoutCause;
import io.pacekeeper.simulator.seed.Seeds;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random histories without a fault: nodes restart in order, an administrator cleans up and hands a
 * ticket over, and probes fail as after a typing error. Other histories meet a fault too soon to
 * show that nobody is fenced without one, and that a failed probe does not defeat a ticket.
 */
@Tag("slow")
class CalmHistoriesTest {
  private static final String TICKET = "calm-site";
  private static final String ADDRESS = "site-address";
  private static final String FOLLOWER = "site-follower";
  private static final Duration SLOW = Duration.ofMinutes(3);

  @Test
  void nobodyIsFencedOrHalts() {
    Seeds.of(3, 200).stream().parallel().forEach(CalmHistoriesTest::run);
  }

  @Test
  void slowOperationsThatIgnoreInterruptsHaltNobodyWhileNodesJoin() {
    Seeds.of(6, 200).stream().parallel().forEach(CalmHistoriesTest::runSlowly);
  }

  /** All but the timeouts of the starts and promotions has the defaults of production. */
  private static void runSlowly(long seed) {
    SeededRandom random = new SeededRandom(seed);
    List<String> names = List.of("node1", "node2", "node3");
    List<ResourceDefinition> services =
        Stream.of(
                slow("alone"),
                slow("first").group("pair", 0),
                slow("second").group("pair", 1),
                slow("replicas")
                    .promotable(
                        roles -> roles.promote(new OperationDefinition(SLOW, OnFail.RESTART))))
            .map(service -> service.prefers(random.pick(names), 100).build().definition())
            .toList();
    SimulationOptions defaults = SimulationOptions.defaults(services);
    SimulatedCluster cluster =
        new SimulatedCluster(defaults.with(names.size(), defaults.resources()), random);
    cluster.history().keep(new NobodyIsFencedWithoutCause());
    cluster
        .behaviour()
        .follow((process, call) -> {
          boolean begins =
              call.operation() == Operation.START || call.operation() == Operation.PROMOTE;
          return new Course(random.between(0, SLOW.toNanos() / (begins ? 2 : 1_000)), null, false);
        });
    try {
      cluster.configure();
      for (int step = 0; step < 10; step++) {
        SimulatedNode node = cluster.node(random.pick(names));
        if (node.process() == null) {
          node.start();
        } else {
          cluster.administrator().standby(node.name(), random.chance(0.5));
        }
        cluster.runFor(Duration.ofSeconds(random.between(1, 40)));
      }
      cluster.startAll();
      names.forEach(name -> cluster.administrator().standby(name, false));
      cluster.runUntil(SLOW.multipliedBy(5), () -> cluster.unrest(Duration.ZERO) == null);
      assertThat(cluster.unrest(Duration.ZERO)).isNull();
    } catch (RuntimeException | Error e) {
      throw new AssertionError(
          "seed " + seed + ": " + e + "\n" + String.join("\n", cluster.history().tail()), e);
    }
  }

  private static Resource.Builder slow(String id) {
    return SimulatedResources.resource(id)
        .startTimeout(SLOW)
        .stopTimeout(OperationDefinition.DEFAULT_TIMEOUT);
  }

  private static void run(long seed) {
    SeededRandom random = new SeededRandom(seed);
    SimulatedCluster cluster = new SimulatedCluster(SimulationOptions.draw(random), random);
    cluster.history().keep(new NobodyIsFencedWithoutCause());
    cluster.hosts().declareAddresses();
    cluster
        .hosts()
        .declare(ADDRESS, address -> address.ticket(TICKET, LossPolicy.FENCE).group("site", 0));
    cluster.hosts().declare(FOLLOWER, address -> address.group("site", 1));
    try {
      cluster.configure();
      cluster.startAll();
      for (int step = 0; step < 25; step++) {
        cluster.runFor(Duration.ofNanos(random.logBetween(5_000_000, 8_000_000_000L)));
        act(cluster, random.pick(cluster.nodes()));
      }
      cluster.hosts().behave();
      cluster.nodes().forEach(node -> cluster.administrator().standby(node.name(), false));
      ticket(cluster, TicketStatus.GRANTED);
      cluster.runUntil(Duration.ofSeconds(90), () -> cluster.unrest(Duration.ZERO) == null);
      if (cluster.unrest(Duration.ZERO) != null) {
        releaseLocks(cluster);
        cluster.runUntil(Duration.ofSeconds(30), () -> cluster.unrest(Duration.ZERO) == null);
      }
      assertThat(cluster.unrest(Duration.ZERO)).isNull();
    } catch (RuntimeException | Error e) {
      throw new AssertionError(
          "seed " + seed + ": " + e + "\n" + String.join("\n", cluster.history().tail()), e);
    }
  }

  /** A shutdown lock keeps a resource for its node even if a colocation rules that node out. */
  private static void releaseLocks(SimulatedCluster cluster) {
    ClusterView view = ClusterView.of(cluster.store().log().documents().values(), cluster.wall());
    for (NodeState node : view.cib().nodes().values()) {
      node.resources().keySet().stream()
          .filter(id -> node.resource(id).lockedSince() != null)
          .forEach(id -> cluster.administrator().attempt(AskNodes.cleanup(id, node.name())));
    }
  }

  private static void act(SimulatedCluster cluster, SimulatedNode node) {
    SeededRandom random = cluster.random();
    switch (random.below(7)) {
      case 0, 1 -> node.leave();
      case 2 -> cluster.administrator().standby(node.name(), random.chance(0.3));
      case 3 ->
          cluster.hosts().machine(node.name()).trouble = random.pick(List.of(Trouble.values()));
      case 4 -> cluster.administrator().attempt(AskNodes.cleanup(null, node.name()));
      default -> handOver(cluster);
    }
  }

  /** Takes the next step with the ticket, and revokes it only when its address has stopped. */
  private static void handOver(SimulatedCluster cluster) {
    TicketStatus status = config(cluster).tickets().getOrDefault(TICKET, TicketStatus.REVOKED);
    if (status == TicketStatus.GRANTED) {
      ticket(cluster, TicketStatus.STANDBY);
      cluster.runFor(Duration.ofSeconds(2));
      cluster.runUntil(Duration.ofSeconds(60), () -> cluster.hosts().hosts(ADDRESS).isEmpty());
      assertThat(cluster.hosts().hosts(ADDRESS)).as("hosts that run without the ticket").isEmpty();
    } else if (status == TicketStatus.REVOKED && cluster.random().chance(0.5)) {
      ticket(cluster, TicketStatus.GRANTED);
    } else if (hasStopped(cluster)) {
      // With force, because the verb would ask the code under test whether a node is fenced.
      cluster.administrator().attempt(new SetTicket(TICKET, TicketStatus.REVOKED, true));
    }
  }

  private static boolean hasStopped(SimulatedCluster cluster) {
    return ClusterView.of(cluster.store().log().documents().values(), cluster.wall())
        .cib()
        .nodes()
        .values()
        .stream()
        .map(node -> node.resources().get(ADDRESS))
        .allMatch(
            state -> state == null || state.isUnprobed() || !state.phase().isPossiblyActive());
  }

  private static void ticket(SimulatedCluster cluster, TicketStatus status) {
    cluster.administrator().attempt(new SetTicket(TICKET, status, false));
  }

  private static ConfigDocument config(SimulatedCluster cluster) {
    return Objects.requireNonNull(
        Objects.requireNonNull(cluster.stored(DocumentKey.CONFIG)).as(ConfigDocument.class));
  }
}
