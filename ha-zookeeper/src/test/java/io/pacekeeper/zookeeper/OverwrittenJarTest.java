package io.pacekeeper.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.runtime.lease.Halter;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import io.pacekeeper.zookeeper.fixture.OverwrittenJar;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Node n2 has a class loader of its own, with its own Logback and Curator, which then breaks. */
@Timeout(120)
@Isolated("Awaitility in other tests would catch what the broken threads throw")
@Tag("slow")
class OverwrittenJarTest {
  /** Shorter than the lease, whose end would have similar results. */
  private static final Duration SOON = Duration.ofSeconds(10);

  private final List<String> told = new CopyOnWriteArrayList<>();
  @TempDir Path directory;
  private EmbeddedZooKeeper server;
  private HaNode dc;
  private ZooKeeperClusterClient client;
  private OverwrittenJar jar;
  private AutoCloseable application;

  @BeforeEach
  void startTheDc() throws Exception {
    server = new EmbeddedZooKeeper(directory);
    server.start();
    dc = Application.node(server.connectString(), "n1", told).join();
    client = ZooKeeperClusterClient.builder(server.connectString()).cluster("shop").connect();
    jar = new OverwrittenJar();
    awaitTold("start on n1");
  }

  @AfterEach
  @Timeout(10)
  void stop() throws Exception {
    jar.overwrite(name -> false);
    application.close();
    client.close();
    dc.close();
    server.close();
    jar.close();
  }

  @Test
  void anIdleNodeWhoseControllerDiesEndsItsSessionAndTellsTheApplication() throws Exception {
    runOnN2();
    told.clear();
    Standby.set(client, "n2", true, note());
    awaitTold("start on n1");

    jar.overwrite(name -> true);
    move("ledger", "n1");

    awaitTold("closed: n2 ended by itself: its controller failed");
    await()
        .dontCatchUncaughtExceptions()
        .atMost(SOON)
        .until(() -> client.read(DocumentKey.member("n2")) == null);
    assertThat(told).doesNotContain("halted", "start on n2");
  }

  @Test
  void aNodeThatCannotApplyAMoveIsHaltedInsteadOfDroppingTheStop() throws Exception {
    runOnN2();

    jar.overwrite(name -> name.startsWith("io.pacekeeper.core.cib."));
    move("ledger", "n1");

    awaitTold("halted");
  }

  @Test
  void aClosedNodeHasStoppedItsServiceOrIsHalted() throws Exception {
    runOnN2();

    jar.overwrite(name -> name.endsWith("$LeaveRequested"));
    application.close();

    // The stop succeeds if the warm-up has loaded that class by now.
    await().atMost(SOON).until(() -> told.contains("halted") || told.contains("stop on n2"));
  }

  private void runOnN2() throws Exception {
    // So n2 has the classes that read a move, but not those that apply it.
    move("other", "n1");
    application =
        (AutoCloseable)
            jar.loadClass(Application.class.getName())
                .getConstructor(String.class, List.class)
                .newInstance(server.connectString(), told);
    Standby.set(client, "n1", true, note());
    awaitTold("start on n2");
    Standby.set(client, "n1", false, note());
  }

  private void move(String resource, String node) {
    ResourceLocation move =
        new ResourceLocation(
            "move",
            resource,
            LocationConstraint.onNode(node, Score.INFINITY),
            Instant.now().plusSeconds(600));
    client.change(
        DocumentKey.DIRECTIVES,
        DirectivesDocument.EMPTY,
        before -> before.withLocations(List.of(move), note()));
  }

  private static ChangeNote note() {
    return new ChangeNote("ann", "a test", Instant.now());
  }

  private void awaitTold(String what) {
    await()
        .dontCatchUncaughtExceptions()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(told).contains(what));
  }

  /** Shares only classes of the JDK with the test. */
  public static final class Application implements AutoCloseable {
    private final HaNode node;

    public Application(String servers, List<String> told) throws Exception {
      node = node(servers, "n2", told).join();
      node.whenClosed()
          .whenComplete((none, e) -> told.add("closed: " + (e == null ? "" : reason(e))));
    }

    private static String reason(Throwable e) {
      return e instanceof CompletionException ? e.getCause().getMessage() : e.getMessage();
    }

    static ZooKeeperNode.Builder node(String servers, String name, List<String> told)
        throws Exception {
      ZooKeeperNode.Builder builder =
          ZooKeeperNode.builder(servers)
              .cluster("shop")
              .node(name)
              .lease(Duration.ofMinutes(1))
              .startupDelay(Duration.ZERO)
              .drainTimeout(Duration.ofSeconds(2))
              .companion(Companion.OFF)
              .shutdownHook(false)
              .resource(Resource.of("ledger", () -> new Ledger(name, told)).build());
      Method halter = NodeBuilder.class.getDeclaredMethod("halter", Halter.class);
      halter.setAccessible(true);
      halter.invoke(builder, (Halter) status -> told.add("halted"));
      return builder;
    }

    @Override
    public void close() {
      node.close();
    }
  }

  private record Ledger(String node, List<String> told) implements ResourceAgent {
    @Override
    public void start(Activation activation) {
      told.add("start on " + node);
    }

    @Override
    public void stop() {
      told.add("stop on " + node);
    }
  }
}
