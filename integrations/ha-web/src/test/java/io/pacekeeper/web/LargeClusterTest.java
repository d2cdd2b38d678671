package io.pacekeeper.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Sets;
import com.google.common.io.Closer;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.core.controller.ControllerOptions;
import io.pacekeeper.core.controller.NodeOptions;
import io.pacekeeper.core.controller.engine.Controller;
import io.pacekeeper.core.controller.engine.MemoryCluster;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.OutputType;

/**
 * 50 nodes with 5,000 resources. It prints what it measures; its limits leave room for a busy
 * machine.
 */
@Tag("thorough")
class LargeClusterTest {
  private static final int ROUNDS = 9;

  /** Notes when each change of the grid was painted. */
  private static final String STOPWATCH =
      """
      window.painted = [];
      new MutationObserver(() => {
        const head = document.querySelector('#grid thead')?.textContent;
        if (head) requestAnimationFrame(() => setTimeout(() => painted.push({ at: Date.now(), standby: head.includes('standby') })));
      }).observe(document, { childList: true, subtree: true });
      """;

  @Test
  void itIsShownQuicklyAndReadOnceForAllViewers(@TempDir Path folder) throws Exception {
    try (Browser browser = new Browser();
        EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder);
        Closer closer = Closer.create()) {
      zooKeeper.start();
      ZooKeeperClusterClient admin =
          ZooKeeperClusterClient.builder(zooKeeper.connectString())
              .cluster("large")
              .creating()
              .connect();
      closer.register(admin::close);
      store(admin);
      Set<ObjectName> others = connections(zooKeeper);
      PageServer server =
          PageServer.start(ClusterPage.builder(zooKeeper.connectString()).build(), 0);
      closer.register(server::close);
      browser.driver.executeCdpCommand(
          "Page.addScriptToEvaluateOnNewDocument", Map.of("source", STOPWATCH));

      assertThat(
              median(
                  "first screen",
                  () -> {
                    browser.open(server);
                    return paintedAt(browser, false) - browser.number("performance.timeOrigin");
                  }))
          .isLessThan(3000);
      browser.sees("#paging", "of 5000");
      Files.write(
          Files.createDirectories(Path.of("target", "screenshots")).resolve("large.png"),
          browser.driver.getScreenshotAs(OutputType.BYTES));

      AtomicInteger changes = new AtomicInteger();
      LongSupplier update = () -> standby(browser, admin, changes.incrementAndGet() % 2 == 1);
      long before = requests(zooKeeper, others);
      assertThat(median("update, 1 viewer", update)).isLessThan(1000);
      long ofOne = requests(zooKeeper, others) - before;
      for (int viewer = 1; viewer < 20; viewer++) {
        InputStream events = closer.register(new Visitor(server).watch()).getInputStream();
        new Thread(new FutureTask<>(() -> events.transferTo(OutputStream.nullOutputStream())))
            .start();
      }
      before = requests(zooKeeper, others);
      assertThat(median("update, 20 viewers", update)).isLessThan(1000);
      long ofTwenty = requests(zooKeeper, others) - before;
      System.out.println(
          "requests to ZooKeeper: " + ofOne + " for 1 viewer, " + ofTwenty + " for 20");
      assertThat(ofTwenty).isPositive().isLessThan(ofOne * 3 / 2);
    }
  }

  /**
   * Stores the documents of a cluster that has run in memory, so that no node competes with the
   * page.
   */
  private static void store(ZooKeeperClusterClient admin) {
    List<ResourceDefinition> resources =
        IntStream.range(0, 5000)
            .mapToObj("shard%04d"::formatted)
            .map(ResourceDefinition::ofDefaults)
            .toList();
    MemoryCluster cluster = new MemoryCluster((node, step) -> step.get());
    for (int number = 0; number < 50; number++) {
      String node = String.format(Locale.ROOT, "node%02d", number);
      cluster.add(
          node,
          new Controller(
              new ControllerOptions(
                  node,
                  node,
                  1,
                  "0",
                  () -> node,
                  resources,
                  FencingDefinition.NONE,
                  NodeOptions.DEFAULTS)));
    }
    cluster.pass(Duration.ofSeconds(5), () -> true);
    for (Stored stored : cluster.documents()) {
      Document document =
          stored.document() instanceof LeaseDocument lease
              ? new LeaseDocument(
                  lease.state(), lease.incarnation(), Duration.ofHours(1), lease.margin())
              : stored.document();
      admin.write(new Transaction(List.of(new Transaction.Create(stored.key(), document))));
    }
    assertThat(admin.status().health()).isEqualTo(ClusterStatus.Health.HEALTHY);
  }

  private static long standby(Browser browser, ZooKeeperClusterClient admin, boolean standby) {
    browser.number("painted.length = 0");
    // The command would wait for the node, which exists only as documents.
    admin.change(
        DocumentKey.node("node49"),
        NodeDocument.EMPTY,
        node -> node.withStandby(standby ? List.of(NodeDocument.unnamed()) : List.of(), Shop.NOTE));
    long stored = System.currentTimeMillis();
    return paintedAt(browser, standby) - stored;
  }

  private static long paintedAt(Browser browser, boolean standby) {
    return await()
        .pollInterval(Duration.ofSeconds(1))
        .until(
            () -> browser.number("painted.find(one => one.standby === " + standby + ")?.at ?? 0"),
            at -> at > 0);
  }

  private static long median(String what, LongSupplier millis) {
    long[] all = LongStream.generate(millis).limit(ROUNDS).toArray();
    System.out.println(what + ", ms: " + Arrays.toString(all));
    Arrays.sort(all);
    return all[ROUNDS / 2];
  }

  /** Returns the connections of this server. Other tests have servers in this JVM, too. */
  private static Set<ObjectName> connections(EmbeddedZooKeeper server) throws JMException {
    String port = server.connectString().replaceAll(".*:", "");
    return ManagementFactory.getPlatformMBeanServer()
        .queryNames(
            new ObjectName(
                "org.apache.ZooKeeperService:name0=StandaloneServer_port"
                    + port
                    + ",name1=Connections,*"),
            null);
  }

  private static long requests(EmbeddedZooKeeper server, Set<ObjectName> except)
      throws JMException {
    long sum = 0;
    for (ObjectName connection : Sets.difference(connections(server), except)) {
      sum +=
          (Long)
              ManagementFactory.getPlatformMBeanServer()
                  .getAttribute(connection, "PacketsReceived");
    }
    return sum;
  }
}
