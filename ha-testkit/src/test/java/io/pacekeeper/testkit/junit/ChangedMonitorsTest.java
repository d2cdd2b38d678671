package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A running service is monitored as the definition in force says, without a restart. */
@HaCluster(nodes = 3)
@Tag("slow")
class ChangedMonitorsTest {
  private static final Duration INTERVAL = Duration.ofSeconds(10);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final AtomicInteger release = new AtomicInteger(1);
  private final AtomicInteger starts = new AtomicInteger();
  private final List<Job> active = new CopyOnWriteArrayList<>();

  enum Kind {
    SINGLE(1),
    CLONE(3),
    NUMBERED(4),
    PROMOTABLE(3);

    final int instances;

    Kind(int instances) {
      this.instances = instances;
    }
  }

  private final class Job implements ResourceAgent {
    final AtomicInteger checks = new AtomicInteger();
    volatile boolean sick;

    @Override
    public void start(Activation activation) {
      starts.incrementAndGet();
      active.add(this);
    }

    @Override
    public void stop() {
      active.remove(this);
    }

    @Override
    public void promote(Activation activation) {}

    @Override
    public boolean monitor() {
      checks.incrementAndGet();
      return !sick;
    }
  }

  @HaResource("job")
  public final class Unmonitored {
    @Start
    public void start() {
      starts.incrementAndGet();
    }

    @Stop
    public void stop() {}
  }

  @HaResource("job")
  public static final class Monitored {
    @Start
    public void start() {}

    @Stop
    public void stop() {}

    @Monitor(interval = "10s")
    public boolean works() {
      return true;
    }
  }

  private Resource job(Kind kind, boolean monitored) {
    Resource.Builder job = Resource.of("job", Job::new);
    switch (kind) {
      case SINGLE -> {}
      case CLONE -> job.cloned(clone -> {});
      case NUMBERED -> job.cloned(clone -> clone.globallyUnique(true).max(4).nodeMax(4));
      case PROMOTABLE -> job.promotable(clone -> {});
    }
    if (monitored) {
      job.monitor(INTERVAL, TIMEOUT);
    }
    if (monitored && kind == Kind.PROMOTABLE) {
      job.monitor(INTERVAL.minusSeconds(1), TIMEOUT, OnFail.RESTART, Role.PROMOTED);
    }
    return job.build();
  }

  private void roll(TestCluster cluster, int next, String... nodes) {
    cluster.advance(Duration.ofSeconds(60));
    release.set(next);
    for (String name : nodes) {
      cluster.node(name).close();
      cluster.advance(Duration.ofSeconds(5));
      cluster.restart(name);
      cluster.advance(Duration.ofSeconds(20));
    }
  }

  private void assertEveryInstanceIsMonitored(TestCluster cluster, Kind kind) {
    cluster.advance(Duration.ofSeconds(60));
    List<Job> before = List.copyOf(active);
    before.forEach(job -> job.checks.set(0));
    cluster.advance(INTERVAL.multipliedBy(6));
    assertThat(active).hasSize(kind.instances).isEqualTo(before);
    assertThat(active).allSatisfy(job -> assertThat(job.checks.get()).isBetween(5, 7));

    before.forEach(job -> job.sick = true);
    cluster.advance(INTERVAL.multipliedBy(2));
    assertThat(active).hasSize(kind.instances).noneMatch(job -> job.sick);
  }

  @ParameterizedTest
  @EnumSource
  void aMonitorThatADeploymentAddsRuns(Kind kind, TestCluster cluster) {
    cluster.start(node -> node.application("shop", 1).resource(job(kind, release.get() == 2)));

    roll(cluster, 2, "node1", "node2", "node3");

    assertEveryInstanceIsMonitored(cluster, kind);
  }

  @ParameterizedTest
  @EnumSource
  void aMonitorRunsAgainWhenItsRemovalIsRolledBack(Kind kind, TestCluster cluster) {
    cluster.start(
        node -> node.application("shop", release.get()).resource(job(kind, release.get() == 1)));

    roll(cluster, 2, "node3");
    roll(cluster, 1, "node3");

    assertEveryInstanceIsMonitored(cluster, kind);
  }

  @Test
  void codeWithoutAMonitorMethodGoesOnWhenAMonitorIsInForce(TestCluster cluster) {
    cluster.start(node ->
        node.application("shop", release.get())
            .resource(release.get() == 1 ? new Unmonitored() : new Monitored()));
    String old = cluster.awaitActive("job");

    roll(cluster, 2, old.equals("node3") ? "node2" : "node3");
    cluster.advance(INTERVAL.multipliedBy(6));

    assertThat(cluster.activeOn("job")).containsExactly(old);
    assertThat(starts).hasValue(1);
    assertThat(cluster.node(old).status().health()).isEqualTo(ClusterStatus.Health.HEALTHY);
    cluster.failMonitor("job"); // Throws unless the node does call a monitor.
  }
}
