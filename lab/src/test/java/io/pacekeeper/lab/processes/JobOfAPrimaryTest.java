package io.pacekeeper.lab.processes;

import static io.pacekeeper.lab.processes.EvidenceCluster.patiently;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.io.CleanupMode.ON_SUCCESS;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.annotation.Demote;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Promotable;
import io.pacekeeper.api.annotation.Promote;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * One deployment upgrades Pacekeeper and adds a job to the class of a primary, on real JVMs. Nodes
 * called "old..." run the last release, and lack the job.
 */
@Tag("thorough")
@Timeout(600)
class JobOfAPrimaryTest {
  private static final int ALL = 1000;
  private static final int FEW = 10;

  @HaResource("store")
  @Promotable
  public static class Store {
    private final String node;
    private final int entries;
    private final Path journal;

    Store(String node, int entries, Path journal) {
      this.node = node;
      this.entries = entries;
      this.journal = journal;
    }

    @Start
    public void start(Activation activation) throws IOException {
      activation.promotionScore(entries);
      note("start");
    }

    @Stop
    public void stop() {}

    @Promote
    public void promote() throws IOException {
      note("promote");
    }

    @Demote
    public void demote() {}

    void note(String what) throws IOException {
      Files.writeString(journal, what + " " + node + "\n", APPEND);
    }

    /** The arguments are the store, the node, its entries, the version, and the journal. */
    public static void main(String[] arguments) {
      String name = arguments[1];
      int entries = Integer.parseInt(arguments[2]);
      Path journal = Path.of(arguments[4]);
      try (HaNode node =
          ZooKeeperNode.builder(arguments[0])
              .cluster("shop")
              .node(name)
              .application("shop", Long.parseLong(arguments[3]))
              .resource(
                  name.startsWith("old")
                      ? new Store(name, entries, journal)
                      : new CompactedStore(name, entries, journal))
              .join()) {
        node.whenClosed().toCompletableFuture().join();
      }
    }
  }

  public static final class CompactedStore extends Store {
    CompactedStore(String node, int entries, Path journal) {
      super(node, entries, journal);
    }

    @HaJob(value = "compact", fixedDelay = "500ms")
    public void compact() throws IOException {
      note("compact");
    }
  }

  private final Map<String, ChildJvm> jvms = new HashMap<>();
  private EmbeddedZooKeeper server;

  @TempDir(cleanup = ON_SUCCESS)
  Path folder;

  @BeforeEach
  void startServer() throws Exception {
    Files.createFile(journal());
    server = new EmbeddedZooKeeper(folder.resolve("zookeeper"));
    server.start();
  }

  @AfterEach
  void endAll() {
    jvms.values().forEach(ChildJvm::close);
    server.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void anOldDcDoesNotPromoteTheStaleReplicaThatAloneHasTheJob(int version) throws Exception {
    start("old1", ALL, 1);
    awaitLine("promote old1");

    start("new1", FEW, version);
    assertOnlyPromoted("old1");

    start("new2", ALL, version);
    terminate("old1");
    awaitLine("compact new2");
    assertThat(lines("promote")).containsExactly("promote old1", "promote new2");
    assertThat(lines("compact")).containsOnly("compact new2");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void neitherDoesItOnTheWayBack(int version) throws Exception {
    start("new1", ALL, version);
    awaitLine("compact new1");
    start("old1", ALL, 1);
    start("new2", FEW, version);

    // The node that has waited longest becomes the DC.
    terminate("new1");
    awaitLine("promote old1");
    assertOnlyPromoted("new1", "old1");
    assertThat(lines("compact")).containsOnly("compact new1");
  }

  private void assertOnlyPromoted(String... nodes) {
    await()
        .during(ofSeconds(5))
        .atMost(ofSeconds(10))
        .untilAsserted(() ->
            assertThat(lines("promote"))
                .map(line -> line.substring("promote ".length()))
                .containsExactly(nodes));
  }

  private void start(String node, int entries, int version) throws Exception {
    jvms.put(
        node,
        ChildJvm.startOn(
            node.startsWith("old")
                ? ReleasedLibrary.classPath(ReleasedLibrary.PREVIOUS)
                : System.getProperty("java.class.path"),
            folder.resolve(node + ".log"),
            Store.class,
            server.connectString(),
            node,
            Integer.toString(entries),
            Integer.toString(version),
            journal().toString()));
    awaitLine("start " + node);
  }

  private void terminate(String node) throws Exception {
    Process process = Objects.requireNonNull(jvms.get(node)).process();
    ChildJvm.signal(process, "TERM");
    ChildJvm.awaitEnd(process);
  }

  private void awaitLine(String line) {
    patiently().untilAsserted(() -> assertThat(lines("")).as("see " + folder).contains(line));
  }

  private List<String> lines(String prefix) throws IOException {
    return Files.readAllLines(journal()).stream().filter(line -> line.startsWith(prefix)).toList();
  }

  private Path journal() {
    return folder.resolve("journal");
  }
}
