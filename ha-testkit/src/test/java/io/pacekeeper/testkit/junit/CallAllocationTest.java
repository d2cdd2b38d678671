package io.pacekeeper.testkit.junit;

import static com.google.common.base.Preconditions.checkState;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The calls that an application makes for each request allocate nothing while nothing changes. */
@HaCluster(nodes = 2)
class CallAllocationTest {
  /** Too few for C2, whose escape analysis could hide an allocation. */
  private static final int CALLS = 500;

  private static Resource.Builder service(String id) {
    return Resource.whileOpen(
        id,
        activation -> {
          activation.publish("address", "here");
          return () -> {};
        });
  }

  @Test
  void neitherOnTheActiveNodeNorOnTheOther(TestCluster cluster) {
    cluster.start(node ->
        node.resource(service("ledger").group("books", 1).build())
            .resource(service("tenants").shards(4).build()));
    Activation activation =
        cluster.node(cluster.awaitActive("ledger")).activation("ledger").orElseThrow();
    cluster.nodes().forEach(name -> cluster.node(name).locate("ledger"));
    cluster.advance(Duration.ofSeconds(5));

    assertNoAllocation("requireValid", activation::requireValid);
    for (String name : cluster.nodes()) {
      HaNode node = cluster.node(name);
      for (String id : List.of("ledger", "books", "tenants")) {
        assertNoAllocation("isActive of " + id, () -> node.isActive(id));
        assertNoAllocation("locate of " + id, () -> checkState(node.locate(id).isPresent()));
      }
      assertNoAllocation("ownerOf", () -> checkState(node.ownerOf("tenants", "acme").isPresent()));
    }
  }

  private static void assertNoAllocation(String what, Runnable call) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    call.run();
    long before = threads.getCurrentThreadAllocatedBytes();
    for (int i = 0; i < CALLS; i++) {
      call.run();
    }
    long bytes = threads.getCurrentThreadAllocatedBytes() - before;
    // The smallest object has 16 bytes. The margin is for what the JVM allocates once.
    assertThat(bytes / CALLS).as("bytes for each %s", what).isLessThan(8);
  }
}
