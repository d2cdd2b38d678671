package io.pacekeeper.lab.processes;

import static io.pacekeeper.lab.processes.EvidenceCluster.patiently;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.io.CleanupMode.ON_SUCCESS;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.postgresql.PostgresNode;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * A service with a timer that schedules itself and with a job, on real JVMs with the defaults. All
 * JVMs append to one journal, so its lines are in the order of time. Each line names the stay of
 * the service, such as {@code node1/2}, for which the timer or the job works at that moment. Nodes
 * called "old..." run the last release.
 */
@Tag("thorough")
@Timeout(600)
class WorkOfAServiceTest {
  private static final String TODAY = System.getProperty("java.class.path");
  private static final Duration OUTAGE = ofSeconds(25); // The lease is 20 s.
  private static final int BY_SIGTERM = 143;
  private static final String STOPPED = "stopped";

  @HaResource("ledger")
  public static final class Ledger {
    private final String node;
    private final Path journal;
    private final AtomicInteger stays = new AtomicInteger();
    private volatile String stay = STOPPED;

    Ledger(String node, Path journal) {
      this.node = node;
      this.journal = journal;
    }

    @Start
    public void start(Activation activation) {
      stay = node + "/" + stays.incrementAndGet();
      poll(activation.timer(), stay);
    }

    @Stop
    public void stop() {
      stay = STOPPED;
    }

    private void poll(ServiceTimer timer, String own) {
      Callable<?> batch =
          () -> {
            work("timer " + own, timer);
            poll(timer, own);
            return true;
          };
      var _ = timer.schedule(Duration.ZERO, new FutureTask<>(batch));
    }

    @HaJob(value = "statement", fixedDelay = "500ms")
    public void write(JobRun run) throws InterruptedException {
      work("job " + stay, run.activation().timer());
    }

    private void work(String line, ServiceTimer timer) throws InterruptedException {
      for (int step = 0; step < 10; step++) {
        try {
          Files.writeString(journal, line + "\n", APPEND);
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
        timer.pause(Duration.ofMillis(100));
      }
    }

    /** The arguments are the store, the node, and the journal. */
    public static void main(String[] arguments) {
      String store = arguments[0];
      Ledger ledger = new Ledger(arguments[1], Path.of(arguments[2]));
      NodeBuilder<?> builder =
          store.startsWith("jdbc:") ? PostgresNode.builder(store) : ZooKeeperNode.builder(store);
      builder.cluster("shop").node(ledger.node).resource(ledger);
      builder.application("shop", ledger.node.startsWith("raised") ? 2 : 1);
      try (HaNode node = builder.join()) {
        System.out.println("it is ready");
        Thread commands =
            new Thread(() ->
                new BufferedReader(new InputStreamReader(System.in, UTF_8))
                    .lines()
                    .forEach(node::release));
        commands.setDaemon(true);
        commands.start();
        node.whenClosed().toCompletableFuture().join();
      }
    }
  }

  private final Map<String, ChildJvm> jvms = new HashMap<>();

  @TempDir(cleanup = ON_SUCCESS)
  Path folder;

  @AfterEach
  void endJvms() {
    jvms.values().forEach(ChildJvm::close);
  }

  @Test
  void onlyOneNodeWorksAtATimeOnZooKeeper() throws Throwable {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder.resolve("zookeeper"))) {
      server.start();
      liveThroughTheFaults(server.connectString(), server::stop, server::start);
    }
  }

  @Test
  void onlyOneNodeWorksAtATimeOnPostgres() throws Throwable {
    assumeTrue(
        PostgresServer.installed(), "PostgreSQL is not installed: apt-get install postgresql");
    try (PostgresServer server = new PostgresServer()) {
      liveThroughTheFaults(server.url(), server::stop, server::start);
    }
  }

  private void liveThroughTheFaults(String store, Executable stop, Executable restart)
      throws Throwable {
    Files.createFile(journal());
    start(store, "node1");
    awaitWorkOn("node1");
    start(store, "node2");

    release("node1");
    awaitWorkOn("node2");

    terminate("node2");
    awaitWorkOn("node1");

    start(store, "node3");
    ChildJvm.signal(process("node1"), "KILL");
    awaitWorkOn("node3");

    start(store, "node4");
    stop.execute();
    await("no JVM halts in the outage")
        .during(OUTAGE)
        .atMost(OUTAGE.plusSeconds(10))
        .until(() -> process("node3").isAlive() && process("node4").isAlive());
    restart.execute();
    awaitWorkOn("node");
    terminate("node3");
    terminate("node4");

    assertThat(stays()).doesNotContain(STOPPED).doesNotHaveDuplicates().hasSizeGreaterThan(4);
  }

  @Test
  void theJobStaysWithItsServiceInARollingUpgradeAndOnTheWayBack() throws Exception {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder.resolve("zookeeper"))) {
      server.start();
      String store = server.connectString();
      Files.createFile(journal());
      start(store, "old1");
      awaitWorkOn("old1");

      start(store, "new1");
      start(store, "new2");
      terminate("old1");
      awaitWorkOn("new");

      start(store, "old2");
      terminate("new1");
      terminate("new2");
      awaitWorkOn("old2");

      assertThat(stays()).doesNotContain(STOPPED).doesNotHaveDuplicates();
    }
  }

  @Test
  void underAHigherVersionTheJobFollowsItsServiceToAnOldNode() throws Exception {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder.resolve("zookeeper"))) {
      server.start();
      Files.createFile(journal());
      start(server.connectString(), "raised1");
      awaitWorkOn("raised1");
      start(server.connectString(), "old1");

      release("raised1");

      awaitWorkOn("old1");
      assertThat(stays()).containsExactly("raised1/1", "old1/1");
    }
  }

  private void start(String store, String node) throws Exception {
    ChildJvm jvm =
        ChildJvm.startOn(
            node.startsWith("old") ? ReleasedLibrary.classPath(ReleasedLibrary.PREVIOUS) : TODAY,
            folder.resolve(node + ".log"),
            Ledger.class,
            store,
            node,
            journal().toString());
    jvms.put(node, jvm);
    patiently().untilAsserted(() -> assertThat(jvm.output()).contains("it is ready"));
  }

  private void release(String node) throws IOException {
    process(node).getOutputStream().write("ledger\n".getBytes(UTF_8));
    process(node).getOutputStream().flush();
  }

  private Process process(String node) {
    return Objects.requireNonNull(jvms.get(node)).process();
  }

  private void terminate(String node) throws Exception {
    ChildJvm.signal(process(node), "TERM");
    assertThat(ChildJvm.awaitEnd(process(node))).as("see " + folder).isEqualTo(BY_SIGTERM);
  }

  private Path journal() {
    return folder.resolve("journal");
  }

  private void awaitWorkOn(String node) throws IOException {
    int before = Files.readAllLines(journal()).size();
    patiently()
        .untilAsserted(() ->
            assertThat(Files.readAllLines(journal()).stream().skip(before).distinct())
                .as("see " + folder)
                .anyMatch(line -> line.startsWith("timer " + node))
                .anyMatch(line -> line.startsWith("job " + node)));
  }

  /** Returns who has worked, in that order. A stay that overlaps another appears twice. */
  private List<String> stays() throws IOException {
    List<String> stays = new ArrayList<>();
    for (String line : Files.readAllLines(journal())) {
      String stay = line.substring(line.indexOf(' ') + 1);
      if (stays.isEmpty() || !stays.get(stays.size() - 1).equals(stay)) {
        stays.add(stay);
      }
    }
    return stays;
  }
}
