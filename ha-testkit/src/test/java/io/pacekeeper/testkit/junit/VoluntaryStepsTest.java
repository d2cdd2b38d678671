package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.runtime.NodeBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cluster stops nothing healthy by its own choice if less would run afterwards. */
@Tag("slow")
@HaCluster(nodes = 3)
class VoluntaryStepsTest {
  private static final String MEMORY = "memory";

  private final Set<Activation> open = ConcurrentHashMap.newKeySet();
  private final List<String> stops = new CopyOnWriteArrayList<>();
  private final Set<String> refused = ConcurrentHashMap.newKeySet();
  private TestCluster cluster;

  @BeforeEach
  void take(TestCluster given) {
    cluster = given;
  }

  private Resource.Builder service(String id) {
    return Resource.whileOpen(id, opener(id));
  }

  private Resource.Opener opener(String id) {
    return activation -> {
      if (refused.contains(id)) {
        throw new IllegalStateException("too many connections");
      }
      open.add(activation);
      return () -> {
        open.remove(activation);
        stops.add(id);
      };
    };
  }

  private static Resource.Builder oneWayAfter(String first, Resource.Builder resource) {
    return resource.after(first, OrderKind.MANDATORY, false, Role.STARTED);
  }

  private static NodeBuilder<?> limited(NodeBuilder<?> node, int capacity) {
    return node.clusterProperty("placement-strategy", "utilization").capacity(MEMORY, capacity);
  }

  private void start(Consumer<NodeBuilder<?>> release) {
    cluster.start(release);
    cluster.advance(ofSeconds(40));
    stops.clear();
  }

  private void grow(Consumer<NodeBuilder<?>> release) {
    cluster.advance(ofSeconds(5));
    stops.clear();
    cluster.addNode(release);
    cluster.advance(ofSeconds(90));
  }

  @Test
  void balanceLosesOnlyItsFirstRoundIfNoShardCanStart() {
    Consumer<NodeBuilder<?>> release = node -> node.resource(service("tenant").shards(30).build());
    start(release);
    refused.add("tenant");

    grow(release);

    assertThat(stops).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void nothingMovesWhileWhatItStartsAfterIsDown(boolean failing) {
    Consumer<NodeBuilder<?>> release =
        node ->
            node.resource(
                    Resource.whileOpen("setup", opener("setup")::open, opened -> true)
                        .monitor(ofSeconds(1), ofSeconds(1))
                        .build())
                .resource(oneWayAfter("setup", service("tenant").shards(12)).build())
                .resource(oneWayAfter("setup", service("api").prefers("node4", 100)).build());
    start(release);
    if (failing) {
      refused.add("setup");
      cluster.failMonitor("setup");
    } else {
      cluster.admin().disable("setup").apply();
    }

    grow(release);
    assertThat(stops).isEmpty();
    assertThat(cluster.node("node1").explain("api").summary())
        .contains("would leave something down");

    refused.clear();
    cluster.admin().enable("setup").apply();
    cluster.advance(ofSeconds(60));
    assertThat(stops).containsExactlyInAnyOrder("api", "tenant", "tenant", "tenant");
  }

  @Test
  void aPriorityDisplacesNothingWhileANodeIsEmpty() {
    start(node ->
        limited(node, 100)
            .resource(
                service("ledger")
                    .utilization(MEMORY, 40)
                    .priority(10)
                    .prefers("node1", 100)
                    .build())
            .resource(
                service("invoices")
                    .utilization(MEMORY, 40)
                    .colocate("ledger", Score.INFINITY)
                    .build())
            .resource(service("mail").utilization(MEMORY, 40).prefers("node2", 100).build()));

    cluster.admin().standby("node1").apply();
    cluster.advance(ofSeconds(10));

    assertThat(stops).containsExactlyInAnyOrder("ledger", "invoices");
    assertThat(cluster.activeOn("invoices")).containsExactly("node3");
  }

  @Test
  void aServiceDoesNotChaseTheGroupThatWantsToBeWithIt() {
    Resource ledger =
        Resource.whileOpen("ledger", own -> () -> own.timer().pause(ofSeconds(7)))
            .utilization(MEMORY, 5)
            .build();
    start(node ->
        limited(node, 9)
            .resource(ledger)
            .resource(
                service("first")
                    .utilization(MEMORY, 3)
                    .group("pair", 1)
                    .colocate("ledger", 100)
                    .build())
            .resource(service("second").utilization(MEMORY, 3).group("pair", 2).build()));
    String node = cluster.awaitActive("ledger");

    cluster.node(node).close();
    cluster.restart(node);
    cluster.advance(ofSeconds(30));

    assertThat(stops).isEmpty();
  }

  @Test
  void aStartThatWaitsForASlowStopDoesNotPauseTheBalance() {
    Resource archive =
        Resource.whileOpen("archive", own -> () -> own.timer().pause(Duration.ofMinutes(5)))
            .stopTimeout(Duration.ofMinutes(10))
            .build();
    Consumer<NodeBuilder<?>> release =
        node ->
            node.resource(service("tenant").shards(12).build())
                .resource(archive)
                .resource(service("api").after("tenant").after("archive").build());
    start(release);
    cluster.admin().ban("archive", cluster.awaitActive("archive")).apply();

    grow(release);

    assertThat(stops).containsExactly("tenant", "tenant", "tenant");
  }
}
