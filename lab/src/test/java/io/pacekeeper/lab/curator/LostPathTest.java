package io.pacekeeper.lab.curator;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import io.pacekeeper.zookeeper.store.CuratorChecks;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.curator.ensemble.fixed.FixedEnsembleProvider;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** A node is built from a started client, whose connect string Curator has replaced. */
@Tag("slow")
class LostPathTest {
  private static final ConditionFactory SOON = await().atMost(ofMinutes(1));

  private final Logger logger = (Logger) LoggerFactory.getLogger(CuratorChecks.class);
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();

  @TempDir Path folder;
  private EmbeddedZooKeeper server;
  private String servers;

  @BeforeEach
  void startServer() {
    server = new EmbeddedZooKeeper(folder.resolve("zookeeper"));
    log.list = new CopyOnWriteArrayList<>();
    log.start();
    logger.addAppender(log);
    server.start();
    servers = server.connectString();
  }

  @AfterEach
  void stopServer() {
    logger.detachAppender(log);
    server.close();
  }

  @Test
  void itCreatesNoSecondClusterAndItsAdviceLeadsToTheFirst() throws Exception {
    try (HaNode first =
            named("node1", ZooKeeperNode.builder(servers).chroot("/prod/pacekeeper")).join();
        HaNode second = named("node2", fromClientThatHad("/prod")).build();
        CuratorFramework atRoot = Candidate.newClient(servers)) {
      second.start();
      CompletableFuture<Void> closed = second.whenClosed().toCompletableFuture();
      SOON.until(closed::isCompletedExceptionally);
      String refusal = closed.exceptionNow().getMessage();
      assertThat(refusal).contains("has lost the path");
      assertThat(atRoot.checkExists().forPath("/pacekeeper")).isNull();

      try (HaNode advised = named("node3", advisedBy(refusal.replace("/PATH", "/prod"))).join()) {
        assertThat(nodesOf(advised)).containsExactly(first.name(), "node3");
      }
    }
  }

  @Test
  void itJoinsAClusterThatWorksWithoutThePathAndItsAdviceKeepsItThere() throws Exception {
    try (HaNode first = named("node1", ZooKeeperNode.builder(servers)).join();
        HaNode second = named("node2", fromClientThatHad("/prod")).join();
        HaNode advised = named("node3", advisedBy(awaitWarning("two clusters form"))).join()) {
      assertThat(nodesOf(advised)).containsExactly(first.name(), second.name(), "node3");
    }
  }

  @Test
  void aClientThatNeverHadAPathCreatesItsClusterAndWarnsThatItIsOpen() throws Exception {
    try (HaNode node = named("node1", fromClientThatHad("")).join()) {
      assertThat(nodesOf(node)).containsExactly("node1");
      assertThat(awaitWarning("")).contains("is open to everybody");
    }
  }

  @Test
  void aPathThatIsGivenToTheBuilderCounts() throws Exception {
    try (HaNode node = named("node1", fromClientThatHad("/prod").chroot("/prod/ha")).join()) {
      assertThat(nodesOf(node)).containsExactly("node1");
    }
  }

  private ZooKeeperNode.Builder fromClientThatHad(String path) throws InterruptedException {
    FixedEnsembleProvider ensemble = new FixedEnsembleProvider(servers + path);
    try (CuratorFramework client =
        CuratorFrameworkFactory.builder()
            .ensembleProvider(ensemble)
            .retryPolicy(new RetryOneTime(1))
            .build()) {
      client.start();
      assertThat(client.blockUntilConnected(1, TimeUnit.MINUTES)).isTrue();
      ensemble.setConnectionString(servers); // As EnsembleTracker does up to Curator 5.5.
      return ZooKeeperNode.builder(client);
    }
  }

  private static ZooKeeperNode.Builder advisedBy(String text) {
    Matcher code = Pattern.compile("builder\\(\"(.*?)\"\\).chroot\\(\"(.*?)\"").matcher(text);
    assertThat(code.find()).as(text).isTrue();
    return ZooKeeperNode.builder(code.group(1)).chroot(code.group(2));
  }

  private String awaitWarning(String part) {
    return SOON.until(
            () ->
                log.list.stream()
                    .map(ILoggingEvent::getFormattedMessage)
                    .filter(line -> line.contains(servers) && line.contains(part))
                    .findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  private static ZooKeeperNode.Builder named(String name, ZooKeeperNode.Builder builder) {
    return builder.cluster("shop").node(name).companion(Companion.OFF);
  }

  private static List<String> nodesOf(HaNode node) {
    return node.status().nodes().stream().map(ClusterStatus.NodeStatus::name).toList();
  }
}
