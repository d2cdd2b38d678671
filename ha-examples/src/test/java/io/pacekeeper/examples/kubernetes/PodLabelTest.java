package io.pacekeeper.examples.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.examples.Ledger;
import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import java.net.http.HttpTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The label tells Kubernetes where a service is active. */
@HaCluster(nodes = 3)
class PodLabelTest {
  @TempDir static Path account;
  private static FakeKubernetes kubernetes;

  @BeforeAll
  static void startKubernetes() throws Exception {
    kubernetes = new FakeKubernetes(account);
  }

  @AfterAll
  static void stopKubernetes() {
    kubernetes.close();
  }

  @BeforeEach
  void addPods() {
    for (int i = 1; i <= 3; i++) {
      kubernetes.add("node" + i);
    }
  }

  private PodLabel label(TestCluster cluster, String node) throws Exception {
    PodLabel label = new PodLabel(cluster.node(node), "ledger", kubernetes.address(), account);
    // Like the thread of the label, this tries again: a first TLS handshake can be slow.
    await()
        .atMost(Duration.ofMinutes(1))
        .pollInSameThread()
        .ignoreExceptionsInstanceOf(HttpTimeoutException.class)
        .untilAsserted(label::update);
    return label;
  }

  @Test
  void itMovesWithTheService(TestCluster cluster) throws Exception {
    cluster.start(node -> node.resource(new Ledger()));
    String first = cluster.awaitActive("ledger");
    PodLabel label = label(cluster, first);
    assertThat(kubernetes.active()).containsExactly(first);

    cluster.node(first).release("ledger");
    cluster.awaitMove("ledger", first);
    label.update();
    assertThat(kubernetes.active()).isEmpty();
  }

  @Test
  void theNextNodeTakesItFromAPodThatIsLost(TestCluster cluster) throws Exception {
    cluster.start(node -> node.resource(new Ledger()));
    String first = cluster.awaitActive("ledger");
    label(cluster, first);

    cluster.crash(first);
    String second = cluster.awaitMove("ledger", first);
    label(cluster, second);
    assertThat(kubernetes.active()).containsExactly(second);
  }

  @Test
  void aContainerThatStartsAgainGivesItBack(TestCluster cluster) throws Exception {
    cluster.start(node -> node.resource(new Ledger()));
    String first = cluster.awaitActive("ledger");
    label(cluster, first);
    cluster.crash(first);
    cluster.awaitMove("ledger", first);

    cluster.restart(first);
    label(cluster, first);
    assertThat(kubernetes.active()).isEmpty();
  }
}
