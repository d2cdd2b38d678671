package io.pacekeeper.lab.processes;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Companion;
import io.pacekeeper.lab.evidence.EvidenceCheck.Gap;
import io.pacekeeper.lab.evidence.EvidenceLine;
import io.pacekeeper.lab.evidence.EvidenceLine.Event;
import io.pacekeeper.lab.processes.EvidenceCluster.Shape;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** {@code kill -9} of real JVMs. The session ends sooner than the lease, which is what counts. */
@Isolated
@ExtendWith(NodeOutputs.class)
class KilledNodeTest {
  /** Every change runs this on a busy machine. Such a lease outlasts a stall of some seconds. */
  private static final Shape SHAPE =
      new Shape(6, Duration.ofSeconds(10), Duration.ofSeconds(5), Duration.ZERO, Companion.OFF);

  @TempDir Path folder;

  @Test
  void whatAKilledJvmRanStartsElsewhereWhenItsLeaseIsOverAndNotBefore() throws Exception {
    try (EvidenceCluster cluster =
        EvidenceCluster.start(folder, SHAPE, "node1", "node2", "node3")) {
      killAndExpectFailover(cluster, cluster.busyNode(false));
    }
  }

  @Test
  @Tag("thorough")
  void whatTheDcRanStartsElsewhereWhenItsLeaseIsOverAndNotBefore() throws Exception {
    try (EvidenceCluster cluster =
        EvidenceCluster.start(folder, SHAPE, "node1", "node2", "node3")) {
      String killed = cluster.busyNode(true);
      killAndExpectFailover(cluster, killed);
      assertThat(cluster.dc()).isNotEqualTo(killed);
    }
  }

  private void killAndExpectFailover(EvidenceCluster cluster, String victim) throws Exception {
    try (LeaseWatch lease = new LeaseWatch(cluster, victim)) {
      EvidenceCluster.pass(SHAPE.lease().dividedBy(4));
      cluster.awaitSpread();
      Set<String> held = cluster.awaitActiveOn(victim);
      long killed = System.nanoTime();
      cluster.kill(victim);
      long over = lease.renewedNotBefore() + SHAPE.leaseAndMargin().toNanos();
      cluster.awaitEverythingActiveOnce();

      assertThat(cluster.check().violations()).isEmpty();
      List<EvidenceLine> starts =
          cluster.evidence().stream()
              .filter(line -> line.event() == Event.START && line.nanos() - killed > 0)
              .filter(line -> held.contains(line.resource()))
              .toList();
      assertThat(starts).extracting(EvidenceLine::resource).containsAll(held);
      assertThat(starts.stream().filter(start -> start.nanos() - over < 0))
          .as("started before the lease and margin of %s were over, at %d", victim, over)
          .isEmpty();
      for (Gap gap : cluster.check().gaps()) {
        if (gap.since() - killed > 0 && gap.from().equals(victim)) {
          LongMode.result(
              "kill9 resource=%s from=%s to=%s gap_ms=%d",
              gap.resource(), gap.from(), gap.to(), gap.nanos() / 1_000_000);
        }
      }
    }
  }
}
