package io.pacekeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.base.Stopwatch;
import com.google.common.collect.ImmutableSortedSet;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.LossPolicy;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ReportDocument.Confirmed;
import io.pacekeeper.core.document.ReportDocument.Probes;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A command that forbids something succeeds only when no node can begin it any more. */
@Tag("slow")
class ForbiddingCommandsTest {
  @TempDir Path folder;

  private final List<String> started = new CopyOnWriteArrayList<>();
  private final CountDownLatch firstStartMayEnd = new CountDownLatch(1);
  private EmbeddedZooKeeper zooKeeper;
  private HaNode node;

  @BeforeEach
  void startAGroupWhoseFirstMemberTakesLong() {
    zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"));
    zooKeeper.start();
    node =
        ZooKeeperNode.builder(zooKeeper.connectString())
            .cluster("shop")
            .node("node1")
            .companion(Companion.OFF)
            .resource(Resource.of("a", () -> new Agent("a")).group("g", 1).build())
            .resource(Resource.of("b", () -> new Agent("b")).group("g", 2).build())
            .resource(
                Resource.of("c", () -> new Agent("c")).ticket("site", LossPolicy.STOP).build())
            .join();
    await().atMost(ShopCluster.TIMEOUT).until(() -> started.contains("a"));
  }

  @AfterEach
  void stop() {
    firstStartMayEnd.countDown();
    node.close();
    zooKeeper.close();
  }

  @Test
  void theRestOfAGroupDoesNotStartAfterMaintenanceHasBegun() {
    assertThat(pk("node maintenance node1").status()).isEqualTo(ExitStatus.DONE);

    firstStartMayEnd.countDown();
    await().atMost(ShopCluster.TIMEOUT).until(() -> pk("status").out().contains("Started node1"));
    assertThat(pk("status").out()).doesNotContain("Starting");
    assertThat(started).containsExactly("a");

    pk("node unmaintenance node1");
    await().atMost(ShopCluster.TIMEOUT).until(() -> started.contains("b"));
  }

  @Test
  void everyCommandThatCanForbidSomethingNamesTheNodeThatDoesNotConfirm() throws IOException {
    firstStartMayEnd.countDown();
    addSilentNode(Duration.ofMinutes(1));

    assertThatEachTimesOut(
        "node standby node2",
        "node maintenance node2",
        "node attribute node2 zone=east",
        "resource ban g node2",
        "resource disable b",
        "resource maintenance b",
        "maintenance on",
        "resource meta a is-managed=false",
        "constraint location a avoids node2",
        "constraint location add never b node2 -INFINITY",
        "ticket standby site",
        "property set stop-all-resources=true");
    Path file = Files.writeString(folder.resolve("config.json"), pk("config show").out());
    // These change nothing, or repeat a command that has timed out.
    assertThatEachTimesOut("node standby node2", "maintenance on", "config restore " + file);
  }

  private void assertThatEachTimesOut(String... commands) {
    List<CompletableFuture<PkCall>> calls = new ArrayList<>();
    for (String command : commands) {
      calls.add(
          CompletableFuture.supplyAsync(
              () -> pk("--timeout 5s " + command), task -> new Thread(task).start()));
    }
    assertThat(calls)
        .map(CompletableFuture::join)
        .allSatisfy(call -> {
          assertThat(call.err()).contains("the change is stored", "node2 did not confirm it");
          assertThat(call.status()).isEqualTo(ExitStatus.FAILED);
        });
  }

  @Test
  void aCommandWaitsOnlyForTheNodesThatItAffects() {
    addSilentNode(Duration.ofMinutes(1));

    PkCall call = pk("node maintenance node1");

    assertThat(call.status()).isEqualTo(ExitStatus.DONE);
    assertThat(call.out()).doesNotContain("node2");
  }

  @Test
  void aCommandSucceedsWhenTheSilentNodeHasLostItsLease() {
    Duration lease = Duration.ofSeconds(2);
    addSilentNode(lease);
    Stopwatch waited = Stopwatch.createStarted();

    assertThat(pk("maintenance on").status()).isEqualTo(ExitStatus.DONE);
    assertThat(waited.elapsed()).isGreaterThan(lease.dividedBy(2));
  }

  private void addSilentNode(Duration lease) {
    try (ZooKeeperClusterClient client =
        ZooKeeperClusterClient.builder(zooKeeper.connectString()).connect()) {
      client.write(
          Transaction.of(
              new Transaction.Create(
                  DocumentKey.lease("node2"),
                  new LeaseDocument(LeaseDocument.State.HELD, "silent", lease, Duration.ZERO)),
              new Transaction.Create(
                  DocumentKey.report("node2"),
                  new ReportDocument(
                      "silent",
                      OrderNumber.NONE,
                      /* leaving= */ false,
                      new TreeMap<>(),
                      new TreeMap<>(),
                      new TreeMap<>(),
                      new TreeSet<>(),
                      Probes.NONE,
                      Confirmed.NOTHING,
                      ImmutableSortedSet.of()))));
    }
  }

  private PkCall pk(String command) {
    return PkCall.pk(Map.of("PACEKEEPER_ZOOKEEPER", zooKeeper.connectString()), command.split(" "));
  }

  private final class Agent implements ResourceAgent {
    private final String id;

    Agent(String id) {
      this.id = id;
    }

    @Override
    public void start(Activation activation) throws InterruptedException {
      started.add(id);
      firstStartMayEnd.await();
    }

    @Override
    public void stop() {}
  }
}
