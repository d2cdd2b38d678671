package io.pacekeeper.cli.fence;

import static io.pacekeeper.cli.advice.Advice.advised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.FencingTarget;
import io.pacekeeper.cli.PkCall;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.ClusterClient.WriteResult;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an administrator has done to nodes that live: there is a device for {@code two} alone. */
@Tag("slow")
class FenceNodeCommandTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @TempDir Path folder;
  private final Queue<String> calls = new ConcurrentLinkedQueue<>();
  private volatile FencingResult answer = FencingResult.succeeded();
  private EmbeddedZooKeeper zooKeeper;
  private HaNode one;
  private HaNode two;

  @BeforeEach
  void startCluster() {
    zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"));
    zooKeeper.start();
    one = join("one");
    two = join("two");
    await()
        .atMost(TIMEOUT)
        .until(() -> pk("status").out().matches("(?s).*ledger +Started (one|two).*"));
  }

  @AfterEach
  void stopCluster() {
    two.close();
    one.close();
    zooKeeper.close();
  }

  private HaNode join(String node) {
    return ZooKeeperNode.builder(zooKeeper.connectString())
        .cluster("shop")
        .node(node)
        .lease(Duration.ofSeconds(8))
        .companion(Companion.OFF)
        .resource(Resource.whileRunning("ledger", FenceNodeCommandTest::idle).build())
        .fencingDevice(
            FencingDeviceDefinition.builder("ipmi")
                .hosts("two")
                .timeout(Duration.ofSeconds(20))
                .build(),
            device())
        .join();
  }

  private FencingDevice device() {
    return new FencingDevice() {
      @Override
      public FencingResult off(FencingTarget target) {
        calls.add("off " + target.node());
        return answer;
      }

      @Override
      public FencingResult reboot(FencingTarget target) {
        calls.add("reboot " + target.node());
        return answer;
      }
    };
  }

  private static void idle() {
    try {
      Thread.currentThread().join();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private PkCall pk(String... arguments) {
    return PkCall.pk(Map.of("PACEKEEPER_ZOOKEEPER", zooKeeper.connectString()), arguments);
  }

  private boolean isOnline(String node) {
    return pk("status")
        .out()
        .lines()
        .anyMatch(line -> line.matches(" +\\* " + node + " .*online.*"));
  }

  @Test
  void aNodeIsSwitchedOffByItsDeviceAndSaidToBeDead() {
    PkCall call = pk("fence", "node", "two", "--off", "--wait", "20s");

    assertThat(call.err()).isEmpty();
    assertThat(call.status()).isEqualTo(ExitStatus.DONE);
    assertThat(call.out().lines())
        .satisfiesExactly(
            line -> assertThat(line).matches("two will be fenced, incarnation .*: off by ipmi"),
            line ->
                assertThat(line)
                    .matches("two is confirmed dead by device \\(the device ipmi\\), incar.*"));
    assertThat(calls).containsExactly("off two");
    assertThat(pk("fence", "history", "two").out())
        .contains("two: confirmed dead by device, incarnation");
    await().atMost(TIMEOUT).until(() -> isOnline("two"));
  }

  @Test
  void aWithdrawalSaysIfServicesStillNeedTheFencing() {
    answer = FencingResult.failed("no such outlet");
    assertThat(pk("property", "set", "fencing=companion").status()).isEqualTo(ExitStatus.DONE);
    two.close();
    try (ClusterClient client =
        ZooKeeperClusterClient.builder(zooKeeper.connectString()).connect()) {
      DocumentKey key = DocumentKey.lease("two");
      LeaseDocument lost =
          new LeaseDocument(LeaseDocument.State.HELD, "lost", Duration.ofSeconds(2), Duration.ZERO);
      await()
          .atMost(TIMEOUT)
          .until(() ->
              client.write(Transaction.of(Transaction.write(key, client.read(key), lost)))
                  == WriteResult.WRITTEN);
    }
    await().atMost(TIMEOUT).until(() -> !calls.isEmpty());

    String said = pk("fence", "withdraw", "two").out();

    assertThat(said).contains("the cluster will ask again", "pk fence confirm two");
  }

  @Test
  @Tag("thorough")
  void aNodeThatNoDeviceIsForHasItsLeaseEnded() {
    PkCall call = pk("fence", "node", "one", "--wait", "20s");

    assertThat(call.err()).isEmpty();
    assertThat(call.out().lines())
        .satisfiesExactly(
            line ->
                assertThat(line)
                    .matches("one will be fenced, incarnation .*: it has no fencing device, .*")
                    .contains("within 8800ms"),
            line -> assertThat(line).matches("one has lost its lease, incarnation .*"));
    assertThat(calls).isEmpty();
  }

  @Test
  @Tag("thorough")
  void whatTheDeviceSaysIsToldAndTheRequestStaysUntilItIsWithdrawn() {
    answer = FencingResult.failed("no such outlet");

    PkCall call = pk("fence", "node", "two", "--wait", "4s");

    assertThat(call.status()).isEqualTo(ExitStatus.FAILED);
    assertThat(call.out()).contains(": reboot by ipmi", "reboot by ipmi failed: no such outlet");
    assertThat(call.err())
        .startsWith("pk: two is not fenced after 4s; the request stays in force")
        .hasLineCount(1);
    assertThat(pk("status").out())
        .contains("the device ipmi could not switch the host of two off", "no such outlet");
    assertThat(pk("fence", "node", "two").out()).startsWith("joined the request of ");
    assertThat(pk("fence", "node", "two", "--off").err())
        .contains("has already requested reboot of two", "pk fence withdraw two")
        .hasLineCount(1);
    assertThat(pk(advised("pk fence history", call.err())).out()).contains("no such outlet");
    assertThat(pk(advised("pk fence withdraw", call.err())).err()).isEmpty();
    assertThat(pk("fence", "withdraw", "two").err())
        .isEqualTo("pk: there is no request to fence two\n");
    await().atMost(TIMEOUT).until(() -> isOnline("two"));
  }

  @Test
  @Tag("thorough")
  void aNodeWhoseSessionHasOutlivedItsLeaseCannotFenceAnother() {
    two.close();
    try (ClusterClient client =
        ZooKeeperClusterClient.builder(zooKeeper.connectString()).connect()) {
      MemberDocument left =
          new MemberDocument(
              "run", "host", 2, "1", Instant.EPOCH, new TreeSet<>(), new TreeMap<>());
      assertThat(
              client.write(Transaction.of(new Transaction.Create(DocumentKey.member("two"), left))))
          .isEqualTo(WriteResult.WRITTEN);

      assertThat(pk("fence", "node", "one").err()).contains("no other node takes part");
    }
  }

  @Test
  @Tag("thorough")
  void whatCannotBeDoneIsSaidInALine() {
    assertThat(List.of(pk("fence", "node", "tow"), pk("fence", "withdraw", "tow")))
        .extracting(PkCall::err)
        .containsOnly("pk: unknown node tow; known nodes: one, two\n");
    assertThat(pk("fence", "node", "one", "--off").err())
        .isEqualTo(
            "pk: one has no fencing device, so off of its host is not possible; without that option"
                + " its lease is ended\n");
    PkCall both = pk("fence", "node", "two", "--off", "--reboot");
    assertThat(both.status()).isEqualTo(ExitStatus.NOT_UNDERSTOOD);
    assertThat(both.err()).contains("--off", "--reboot").hasLineCount(1);
    assertThat(pk("fence", "node", "two", "--wait", "soon").err()).contains("soon").hasLineCount(1);
    two.close();
    await().atMost(TIMEOUT).until(() -> !isOnline("two"));
    assertThat(pk("fence", "node", "one").err())
        .isEqualTo("pk: no other node takes part in the cluster that could fence one\n");
    assertThat(calls).isEmpty();
  }
}
