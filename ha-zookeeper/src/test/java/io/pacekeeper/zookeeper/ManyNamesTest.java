package io.pacekeeper.zookeeper;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.math.Quantiles;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.zookeeper.connection.ZooKeeperOptions;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import io.pacekeeper.zookeeper.fixture.RawClient;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Real nodes restart with new names, and each brings a service with a new id. {@code
 * -Dpacekeeper.changes=N} sets how many follow the first hundred.
 */
@Tag("thorough")
@Isolated
class ManyNamesTest {
  private static final int FIRST = 100;
  private static final int MORE = Integer.getInteger("pacekeeper.changes", 200);
  private static final String CLUSTER = "pods";
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** The server is in this JVM, too, and remembers its last 500 transactions. */
  private static final long HEAP_SLACK = 2 << 20;

  private record Cost(int znodes, long heap, double failoverMillis) {}

  /** When the ledger has started. */
  private final BlockingQueue<Long> starts = new LinkedBlockingQueue<>();

  private final List<Long> failovers = new ArrayList<>();
  private EmbeddedZooKeeper server;
  private HaNode pod;

  @Test
  void theClusterCostsWhatItDidAfterTheFirstHundred(@TempDir Path folder) throws Exception {
    server = new EmbeddedZooKeeper(folder);
    server.start();
    try (HaNode dc = node("dc").application("watcher", 1).join();
        RawClient admin = new RawClient(server.connectString())) {
      pod = pod(0);
      awaitStart();
      Cost first = costAfter(1, FIRST, dc, admin.zooKeeper());
      Cost last = costAfter(FIRST + 1, FIRST + MORE, dc, admin.zooKeeper());
      System.out.println(FIRST + " names: " + first + "; " + MORE + " more: " + last);

      assertThat(last.znodes()).as("znodes").isEqualTo(first.znodes());
      assertThat(last.heap()).as("heap").isLessThan(first.heap() + HEAP_SLACK);
    } finally {
      if (pod != null) {
        pod.close();
      }
      server.close();
    }
  }

  private Cost costAfter(int from, int to, HaNode dc, ZooKeeper admin) throws Exception {
    for (int number = from; number <= to; number++) {
      HaNode former = pod;
      pod = pod(number);
      long begun = System.nanoTime();
      former.close();
      failovers.add(awaitStart() - begun);
      if (failovers.size() > FIRST / 2) {
        failovers.remove(0);
      }
    }
    String root = ZooKeeperOptions.of(server.connectString(), CLUSTER).paths().root();
    await()
        .atMost(TIMEOUT)
        .during(Duration.ofSeconds(25)) // The DC deletes a lease that is new to it within 20 s.
        .untilAsserted(
            () -> {
              assertThat(dc.status().nodes()).hasSize(2);
              assertThat(dc.status().resources()).hasSize(2);
            });
    System.gc();
    return new Cost(
        admin.getAllChildrenNumber(root),
        ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed(),
        Quantiles.median().compute(failovers) / 1e6);
  }

  private long awaitStart() throws InterruptedException {
    Long at = starts.poll(TIMEOUT.toSeconds(), SECONDS);
    assertThat(at).as("the start of the ledger").isNotNull();
    return at;
  }

  private HaNode pod(int number) {
    return node("pod" + number)
        .application("shop", number + 1)
        .resource(service("ledger", () -> starts.add(System.nanoTime())))
        .resource(service("job" + number, () -> {}))
        .join();
  }

  private ZooKeeperNode.Builder node(String name) {
    return ZooKeeperNode.builder(server.connectString())
        .cluster(CLUSTER)
        .node(name)
        .startupDelay(Duration.ZERO)
        .companion(Companion.OFF)
        .shutdownHook(false);
  }

  private static Resource service(String id, Runnable started) {
    return Resource.of(
            id,
            () ->
                new ResourceAgent() {
                  @Override
                  public void start(Activation activation) {
                    started.run();
                  }

                  @Override
                  public void stop() {}
                })
        .build();
  }
}
