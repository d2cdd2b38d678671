package io.pacekeeper.lab.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaException;
import io.pacekeeper.lab.evidence.EvidenceCheck;
import io.pacekeeper.lab.evidence.EvidenceCheck.Activation;
import io.pacekeeper.lab.evidence.EvidenceCheck.Death;
import io.pacekeeper.lab.evidence.EvidenceFile;
import io.pacekeeper.lab.evidence.EvidenceLine;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;

/**
 * Evidence nodes in JVMs of their own, to be broken: killed, paused, or left without the ZooKeeper
 * server, which is in this JVM. Nothing that breaks them starts them again unless it is said here.
 *
 * <p>A GC pause of the test is an outage for the nodes, which with a lease of 3 s can stop their
 * services after 1.3 s. To keep a test from being flaky:
 *
 * <ul>
 *   <li>Give it a lease of at least 10 s unless it is tagged {@code thorough}, because Maven tests
 *       other modules at the same time.
 *   <li>Mark it {@code Isolated} if its lease is short, because other tests cause long garbage
 *       collections.
 *   <li>Wait for its initial state with {@code awaitSpread}, {@code busyNode} or {@code
 *       awaitActiveOn}.
 * </ul>
 *
 * <p>The extension {@code NodeOutputs} adds each node's last lines to a failure. To see whether a
 * machine suits a lease of 3 s with peers, run {@code PeerClusterTest#withoutAFault*} beside your
 * own load, with {@code -Pthorough -Dpacekeeper.minutes=20 -Dtests.timeout=1500}.
 */
final class EvidenceCluster implements AutoCloseable {
  static final String NAME = "evidence";

  /** The path of the cluster's documents. */
  static final String ROOT = "/pacekeeper/" + NAME;

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final Path folder;
  private final Shape shape;
  private final List<String> by;
  private final EmbeddedZooKeeper zooKeeper;
  private final Map<String, ChildJvm> nodes = new TreeMap<>();
  private final Map<String, CompletableFuture<Void>> ends = new TreeMap<>();
  private final List<Death> deaths = new CopyOnWriteArrayList<>();
  private int lives;

  /**
   * How a cluster is made.
   *
   * @param resources how many there are
   * @param monitor how often each is monitored, zero for never
   * @param companion whether each node has a companion
   * @param timeout how long an operation may take
   */
  record Shape(
      int resources,
      Duration lease,
      Duration sessionTimeout,
      Duration monitor,
      Companion companion,
      Duration timeout) {
    /** Makes one whose operations may take as long as it is by default. */
    Shape(
        int resources,
        Duration lease,
        Duration sessionTimeout,
        Duration monitor,
        Companion companion) {
      this(resources, lease, sessionTimeout, monitor, companion, Duration.ofSeconds(20));
    }

    /** Returns one in which the lease alone guards. */
    static Shape of(int resources, Duration lease) {
      return new Shape(resources, lease, Duration.ofSeconds(2), Duration.ZERO, Companion.OFF);
    }

    /** Returns how long after the last renewal somebody else may have what a node had. */
    Duration leaseAndMargin() {
      return lease.multipliedBy(11).dividedBy(10);
    }
  }

  private EvidenceCluster(Path folder, Shape shape, List<String> by) {
    this.folder = folder;
    this.shape = shape;
    this.by = by;
    this.zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"));
  }

  /**
   * Starts a cluster of these nodes, and returns when each resource is active once and none will
   * move any more to spread them.
   */
  static EvidenceCluster start(Path folder, Shape shape, String... names) throws IOException {
    return startBy(List.of(), folder, shape, names);
  }

  /** The same, with each JVM started by another command, which becomes that JVM. */
  static EvidenceCluster startBy(List<String> by, Path folder, Shape shape, String... names)
      throws IOException {
    EvidenceCluster cluster = new EvidenceCluster(folder, shape, by);
    cluster.zooKeeper.start();
    try {
      cluster.join(names);
      cluster.awaitSpread();
      cluster.assertAllAlive();
      return cluster;
    } catch (IOException | RuntimeException | AssertionError e) {
      cluster.close();
      throw e;
    }
  }

  /** Starts only the ZooKeeper server. */
  static EvidenceCluster withoutNodes(Path folder, Shape shape) {
    EvidenceCluster cluster = new EvidenceCluster(folder, shape, List.of());
    cluster.zooKeeper.start();
    return cluster;
  }

  Shape shape() {
    return shape;
  }

  EmbeddedZooKeeper zooKeeper() {
    return zooKeeper;
  }

  /** Starts nodes, and returns when they have joined. */
  void join(String... names) throws IOException {
    List<ChildJvm> joining = new ArrayList<>();
    for (String name : names) {
      ChildJvm node = begin(name);
      nodes.put(name, node);
      joining.add(node);
    }
    for (ChildJvm node : joining) {
      awaitReady(node);
    }
  }

  /** Starts a node with more options, and returns when it has joined. */
  void joinWith(String name, String... options) throws IOException {
    ChildJvm node = begin(name, options);
    nodes.put(name, node);
    awaitReady(node);
  }

  private static void awaitReady(ChildJvm node) {
    patiently()
        .failFast(() -> assertThat(node.process().isAlive()).as(node.output()).isTrue())
        .until(() -> node.output().lines().anyMatch("READY"::equals));
  }

  /** Starts a node under a process that never looks after it, and returns when it has joined. */
  void joinUnreaped(String name) throws IOException {
    ChildJvm node = ChildJvm.startUnreaped(log(name), EvidenceNode.class, arguments(name));
    nodes.put(name, node);
    patiently().until(() -> node.output().lines().anyMatch("READY"::equals));
  }

  /** Starts a node by another command, and returns when it has joined. */
  void joinBy(List<String> by, String name) throws IOException {
    ChildJvm node = ChildJvm.startBy(by, log(name), EvidenceNode.class, arguments(name));
    nodes.put(name, node);
    patiently().until(() -> node.output().lines().anyMatch("READY"::equals));
  }

  private Path log(String name) {
    return folder.resolve(name + "-" + ++lives + ".log");
  }

  private String[] arguments(String name, String... options) {
    String[] all = {
      "--store",
      zooKeeper.connectString(),
      "--cluster",
      NAME,
      "--name",
      name,
      "--resources",
      Integer.toString(shape.resources()),
      "--session-timeout",
      shape.sessionTimeout().toMillis() + "ms",
      "--lease",
      shape.lease().toMillis() + "ms",
      "--companion",
      shape.companion().name().toLowerCase(Locale.ROOT),
      "--monitor",
      shape.monitor().toMillis() + "ms",
      "--timeout",
      shape.timeout().toMillis() + "ms",
      "--evidence",
      file().toString()
    };
    return Stream.concat(Stream.of(all), Stream.of(options)).toArray(String[]::new);
  }

  private ChildJvm begin(String name, String... options) throws IOException {
    return watched(
        name, ChildJvm.startBy(by, log(name), EvidenceNode.class, arguments(name, options)));
  }

  private ChildJvm watched(String name, ChildJvm node) {
    // Whatever ends it, its time is over when that is seen.
    ends.put(name, node.process().onExit().thenRun(() -> note(name, System.nanoTime())));
    return node;
  }

  private Path file() {
    return folder.resolve("evidence");
  }

  /** Returns the JVM of a node. */
  Process process(String name) {
    return node(name).process();
  }

  /** Returns what a node's JVM has said. */
  String output(String name) throws IOException {
    return node(name).output();
  }

  private ChildJvm node(String name) {
    ChildJvm node = nodes.get(name);
    assertThat(node).as(name).isNotNull();
    return node;
  }

  /** Ends a node's JVM by SIGKILL, and returns when it is gone. */
  void kill(String name) throws Exception {
    Process process = process(name);
    process.destroyForcibly();
    // Its companion may see it gone, and others act on that, before this JVM does.
    note(name, System.nanoTime());
    awaitDeath(name);
  }

  /** Returns when the companion of each of these nodes guards it, and is ready to say so. */
  void awaitCompanions(String... names) {
    for (String name : names) {
      patiently().until(() -> output(name).contains("companion: ready to write"));
      patiently().until(() -> companion(name).isPresent());
    }
  }

  /** Returns the process of a node's companion, if it has one. */
  Optional<ProcessHandle> companion(String name) {
    return process(name).toHandle().children().filter(ProcessHandle::isAlive).findFirst();
  }

  /** Has a node leave, and returns when its JVM has ended, which must not take longer. */
  void leave(String name, Duration within) throws Exception {
    Process process = process(name);
    process.toHandle().destroy();
    assertThat(process.waitFor(within.toMillis(), TimeUnit.MILLISECONDS))
        .as("%s has left within %s", name, within)
        .isTrue();
    assertThat(process.exitValue()).as(output(name)).isZero();
    awaitDeath(name);
  }

  private void awaitDeath(String name) throws Exception {
    ends.get(name).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
  }

  /** Notes that nothing of a node's JVM ran any more from this time on. */
  void note(String name, long nanos) {
    deaths.add(new Death(name, nanos));
  }

  /** Sends a node's JVM a signal, {@code STOP} or {@code CONT}. */
  void signal(String name, String signal) {
    assertThat(Signals.send(signal, List.of(process(name).toHandle()))).as(name).isTrue();
  }

  /** Returns when no thread of a node's JVM runs any more, which is some time after SIGSTOP. */
  void awaitStopped(String name) {
    Path tasks = Path.of("/proc", Long.toString(process(name).pid()), "task");
    patiently()
        .pollInterval(Duration.ofMillis(1))
        .ignoreExceptions()
        .until(() -> {
          try (Stream<Path> each = Files.list(tasks)) {
            for (Path task : each.toList()) {
              String stat = Files.readString(task.resolve("stat"));
              if (stat.charAt(stat.lastIndexOf(')') + 2) != 'T') {
                return false;
              }
            }
          }
          return true;
        });
  }

  /** Asserts that no JVM has ended that was not meant to. */
  void assertAllAlive() throws IOException {
    List<String> ended = new ArrayList<>();
    for (Map.Entry<String, ChildJvm> node : nodes.entrySet()) {
      Process process = node.getValue().process();
      if (!process.isAlive()) {
        String[] said = node.getValue().output().strip().split("\n");
        ended.add(
            "%s, exit status %s: %s"
                .formatted(node.getKey(), process.exitValue(), said[said.length - 1]));
      }
    }
    assertThat(ended).as("JVMs that have ended").isEmpty();
  }

  private List<String> ended() {
    return nodes.keySet().stream()
        .filter(name -> !process(name).isAlive())
        .map(name -> name + " with exit status " + process(name).exitValue())
        .toList();
  }

  /** Returns the evidence so far. */
  List<EvidenceLine> evidence() throws IOException {
    return Files.exists(file()) ? EvidenceFile.read(file()) : List.of();
  }

  /** Returns what the evidence proves so far. */
  EvidenceCheck check() throws IOException {
    return EvidenceCheck.of(evidence(), deaths);
  }

  /** Returns what is active now, by node. */
  Map<String, Set<String>> active() throws IOException {
    Map<String, Set<String>> active = new TreeMap<>();
    for (Activation activation : check().activations()) {
      if (!activation.hasEnded()) {
        active
            .computeIfAbsent(activation.node(), node -> new TreeSet<>())
            .add(activation.resource());
      }
    }
    return active;
  }

  /** Waits until something is active on a node, and returns that. */
  Set<String> awaitActiveOn(String name) {
    return awaitBusy(name, name::equals).getValue();
  }

  /** Waits for a node on which something is active, and which is the DC, or is not. */
  String busyNode(boolean isDc) {
    String which = isDc ? "the DC" : "another node than the DC";
    return awaitBusy(which, node -> node.equals(dc()) == isDc).getKey();
  }

  private Map.Entry<String, Set<String>> awaitBusy(String which, Predicate<String> wanted) {
    List<Map.Entry<String, Set<String>>> found = new CopyOnWriteArrayList<>();
    patiently()
        .pollDelay(Duration.ZERO)
        .untilAsserted(() -> {
          Map<String, Set<String>> byNode = active();
          byNode.entrySet().stream()
              .filter(node -> wanted.test(node.getKey()))
              .findFirst()
              .ifPresent(found::add);
          assertThat(found)
              .withFailMessage("%s is idle: active %s, ended %s", which, byNode, ended())
              .isNotEmpty();
        });
    return found.get(0);
  }

  /** Waits until a node is DC, and returns which. */
  String dc() {
    try (ZooKeeperClusterClient client = client()) {
      return patiently()
          .alias("a node is DC")
          .pollDelay(Duration.ZERO)
          .ignoreExceptionsInstanceOf(HaException.class)
          .until(() -> Optional.ofNullable(client.status().dc()), Optional::isPresent)
          .orElseThrow()
          .node();
    }
  }

  ZooKeeperClusterClient client() {
    return ZooKeeperClusterClient.builder(zooKeeper.connectString()).cluster(NAME).connect();
  }

  /** Returns when each resource is active, once, on one of the JVMs that live. */
  void awaitEverythingActiveOnce() {
    patiently().untilAsserted(() -> assertEverythingOnce(active()));
  }

  /** Returns when, besides, each JVM that lives has its share, so that nothing moves any more. */
  void awaitSpread() {
    patiently()
        .untilAsserted(() -> {
          Map<String, Set<String>> byNode = active();
          assertEverythingOnce(byNode);
          IntSummaryStatistics shares =
              nodes.keySet().stream()
                  .filter(name -> process(name).isAlive())
                  .mapToInt(name -> byNode.getOrDefault(name, Set.of()).size())
                  .summaryStatistics();
          assertThat(shares.getMax() - shares.getMin())
              .as("the difference between the shares in %s", byNode)
              .isLessThanOrEqualTo(1);
        });
  }

  private void assertEverythingOnce(Map<String, Set<String>> byNode) {
    assertThat(byNode.values().stream().flatMap(Set::stream).toList())
        .as("active %s, ended %s", byNode, ended())
        .hasSize(shape.resources())
        .doesNotHaveDuplicates();
  }

  static ConditionFactory patiently() {
    return await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(50));
  }

  /** Returns when a time has passed. */
  static void pass(Duration time) {
    await()
        .pollInterval(Duration.ofMillis(5))
        .pollDelay(time)
        .atMost(time.plusMinutes(1))
        .until(() -> true);
  }

  /** Ends everything, whatever state it is in. */
  @Override
  public void close() {
    nodes.values().forEach(ChildJvm::close);
    zooKeeper.close();
  }
}
