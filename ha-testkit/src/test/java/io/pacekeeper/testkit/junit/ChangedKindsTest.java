package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.ServiceTimer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Code runs only as the kind that it declares, and never beside another kind of its id. */
@HaCluster(nodes = 3)
class ChangedKindsTest {
  private final List<Kind> active = new CopyOnWriteArrayList<>();
  private final List<String> faults = new CopyOnWriteArrayList<>();
  private volatile CompletableFuture<Boolean> mayStop = CompletableFuture.completedFuture(true);

  enum Kind {
    SINGLE(1),
    CLONE(3),
    PROMOTABLE(3),
    TWO_SHARDS(2),
    FOUR_SHARDS(4);

    final int instances;

    Kind(int instances) {
      this.instances = instances;
    }
  }

  private final class Job implements ResourceAgent {
    private final Kind kind;
    private volatile ServiceTimer timer;

    Job(Kind kind) {
      this.kind = kind;
    }

    @Override
    public void start(Activation activation) {
      timer = activation.timer();
      synchronized (active) {
        if (active.stream().anyMatch(other -> other != kind || kind == Kind.SINGLE)) {
          faults.add(kind + " started beside " + active);
        }
        active.add(kind);
      }
      if (kind == Kind.SINGLE && activation.fencingToken() == 0) {
        faults.add("a single service has no token");
      }
    }

    @Override
    public void promote(Activation activation) {}

    @Override
    public void stop() throws InterruptedException {
      if (!mayStop.isDone()) {
        // The cluster would wait for a latch for seconds of real time before it goes on.
        assertThat(timer.await(mayStop, Duration.ofMinutes(1))).isTrue();
      }
      active.remove(kind);
    }
  }

  private Resource job(Kind kind) {
    Resource.Builder job = Resource.of("job", () -> new Job(kind));
    return (switch (kind) {
          case SINGLE -> job;
          case CLONE -> job.cloned(clone -> {});
          case PROMOTABLE -> job.promotable(clone -> {});
          case TWO_SHARDS, FOUR_SHARDS ->
              job.cloned(clone -> clone.globallyUnique(true).max(kind.instances).nodeMax(4));
        })
        .build();
  }

  private Rollouts start(TestCluster cluster, Kind first, Kind second, boolean versions) {
    return new Rollouts(
        cluster,
        (node, release) ->
            node.application("shop", versions ? release : 1)
                .resource(job(release == 1 ? first : second)));
  }

  static Stream<Arguments> changes() {
    return Stream.of(
        Arguments.of(Kind.SINGLE, Kind.CLONE),
        Arguments.of(Kind.CLONE, Kind.SINGLE),
        Arguments.of(Kind.SINGLE, Kind.PROMOTABLE),
        Arguments.of(Kind.CLONE, Kind.PROMOTABLE),
        Arguments.of(Kind.SINGLE, Kind.FOUR_SHARDS),
        Arguments.of(Kind.FOUR_SHARDS, Kind.SINGLE));
  }

  @AfterEach
  void nothingRanBesideAnotherKind() {
    mayStop.complete(true);
    assertThat(faults).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("changes")
  void withAVersionTheFirstNodeChangesTheKindAndARollbackRestoresIt(
      Kind first, Kind second, TestCluster cluster) {
    Rollouts rollouts = start(cluster, first, second, true);

    rollouts.roll(2, "node3");
    assertThat(active).containsOnly(second);

    rollouts.roll(1, "node3");
    assertThat(active).containsOnly(first).hasSize(first.instances);
  }

  @ParameterizedTest
  @MethodSource("changes")
  void withoutAVersionTheLastNodeDoes(Kind first, Kind second, TestCluster cluster) {
    Rollouts rollouts = start(cluster, first, second, false);

    rollouts.roll(2, "node3", "node2");
    assertThat(active).containsOnly(first);

    rollouts.roll(2, "node1");
    assertThat(active).containsOnly(second).hasSize(second.instances);
  }

  @ParameterizedTest
  @MethodSource("changes")
  void theNewKindWaitsForASlowStopAndTheStatusSaysSo(Kind first, Kind second, TestCluster cluster) {
    Rollouts rollouts = start(cluster, first, second, true);
    cluster.node("node3").close();
    rollouts.pass(5);

    mayStop = new CompletableFuture<>();
    rollouts.restart(2, "node3");
    rollouts.pass(5);
    assertThat(active).containsOnly(first);
    assertThat(status(cluster).warnings()).anyMatch(one -> one.contains("waits for the stop"));

    mayStop.complete(true);
    cluster.await(() -> !active.contains(first));
    rollouts.pass(1);
    assertThat(active).containsOnly(second);
  }

  @Test
  void anotherNumberStartsWhenAllInstancesHaveStoppedAndARollbackRestoresIt(TestCluster cluster) {
    Rollouts rollouts = start(cluster, Kind.TWO_SHARDS, Kind.FOUR_SHARDS, true);

    rollouts.roll(2, "node3");
    assertThat(active).containsOnly(Kind.FOUR_SHARDS).hasSize(4);

    rollouts.roll(1, "node3");
    assertThat(active).containsOnly(Kind.TWO_SHARDS).hasSize(2);
  }

  @Test
  void theNewKindWaitsForTheLeaseOfANodeThatIsCutOff(TestCluster cluster) {
    Rollouts rollouts = start(cluster, Kind.SINGLE, Kind.FOUR_SHARDS, true);
    cluster.node("node3").close();
    rollouts.pass(5);

    cluster.cutOff(cluster.awaitActive("job"));
    rollouts.restart(2, "node3");
    rollouts.pass(60);

    assertThat(active).containsOnly(Kind.FOUR_SHARDS).hasSize(4);
  }

  @ParameterizedTest
  @CsvSource({"demote, PROMOTABLE", "freeze, CLONE", "ignore, CLONE"})
  void itAlsoWaitsForAnInstanceThatOutlivesItsLease(
      String policy, Kind first, TestCluster cluster) {
    Rollouts rollouts =
        new Rollouts(
            cluster,
            (node, release) ->
                node.application("shop", release)
                    .clusterProperty("no-quorum-policy", policy)
                    .resource(job(release == 1 ? first : Kind.SINGLE)));
    cluster.cutOff("node2");
    rollouts.pass(60);

    rollouts.roll(2, "node3");
    assertThat(active).containsExactly(first);
    assertThat(status(cluster).warnings()).anyMatch(one -> one.contains("the stop on node2"));

    cluster.reconnect("node2");
    rollouts.pass(30);
    assertThat(active).containsExactly(Kind.SINGLE);
  }

  private static ClusterStatus status(TestCluster cluster) {
    return cluster.node("node1").status();
  }
}
