package io.pacekeeper.lab.processes;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.examples.store.LinkedStoreNode;
import io.pacekeeper.examples.store.StoreClient;
import io.pacekeeper.examples.store.StoreNode;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.zookeeper.ZooKeeperCluster;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The example {@code store} on three JVMs with the defaults, while its client writes. */
@ExtendWith(NodeOutputs.class)
class StoreExampleTest {
  private static final ConditionFactory SOON =
      await().atMost(ofMinutes(2)).pollInterval(ofMillis(100));
  private static final Pattern ROLE =
      Pattern.compile("(?m)^(\\S+) .*ReplicatedStore: (?:accepts writes, and has (\\S+)|refuses)");

  private final Instant began = Instant.now().minusSeconds(1);
  private final List<ChildJvm> jvms = new ArrayList<>();
  private final Map<String, ChildJvm> nodes = new HashMap<>();
  private final Map<ChildJvm, Instant> killed = new HashMap<>();
  private final List<Write> confirmed = new CopyOnWriteArrayList<>();
  private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
  @TempDir Path folder;
  private EmbeddedZooKeeper zooKeeper;
  private ZooKeeperCluster cluster;
  private Class<?> program = StoreNode.class;

  private record Write(String entry, Instant confirmed) {}

  /** The time for which a copy was the primary, and how many entries it had at the beginning. */
  private record Term(Instant from, Instant until, int entries) {}

  @AfterEach
  void endAll() {
    writer.shutdownNow();
    jvms.forEach(ChildJvm::close);
    cluster.close();
    zooKeeper.close();
  }

  /** Starts three nodes and a writer. The primary is on node3. */
  private void startAll() throws Exception {
    zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"));
    zooKeeper.start();
    cluster = ZooKeeperCluster.builder(zooKeeper.connectString()).cluster("store").start();
    StoreClient client = new StoreClient(cluster);
    var _ = writer.scheduleWithFixedDelay(() -> write(client), 0, 10, TimeUnit.MILLISECONDS);
    Files.createDirectories(folder.resolve("node3"));
    Files.createFile(entries("node3"));
    for (String node : List.of("node1", "node2", "node3")) {
      start(node);
    }
    awaitThreeReplicas();
    assertThat(primary().node()).isEqualTo("node3");
    Files.createFile(folder.resolve("linked"));
  }

  @Test
  @Tag("thorough")
  void aPrimaryThatStaysSickIsReplacedAlthoughItsReplicasFailWithoutIt() throws Exception {
    program = LinkedStoreNode.class;
    startAll();
    // A replica that has just failed is not stable, so only its turn can give it the role.
    for (String replica : List.of("node1", "node2")) {
      Path sick = Files.createFile(folder.resolve(replica).resolve("sick"));
      SOON.until(() -> !failures(replica).isEmpty());
      Files.delete(sick);
    }
    awaitThreeReplicas();

    Instant sickSince = Instant.now();
    Files.createFile(folder.resolve("node3/sick"));
    SOON.atMost(ofMinutes(3))
        .until(() -> terms(nodes.get("node1")).size() + terms(nodes.get("node2")).size() > 0);

    System.out.println("replaced after " + Duration.between(sickSince, Instant.now()));
    int writes = confirmed.size();
    SOON.until(() -> confirmed.size() > writes + 200);
    assertThat(primary().node()).isNotEqualTo("node3");
    assertNoConfirmedWriteIsLost();
  }

  @ParameterizedTest
  @ValueSource(classes = {StoreNode.class, LinkedStoreNode.class})
  @Tag("thorough")
  void thePrimaryAndAllEntriesStayWhileEveryCopyIsSickForTwentySeconds(Class<?> main)
      throws Exception {
    program = main;
    startAll();

    for (String node : nodes.keySet()) {
      Files.createFile(folder.resolve(node).resolve("sick"));
    }
    Instant end = Instant.now().plusSeconds(20);
    SOON.until(() -> Instant.now().isAfter(end));
    for (String node : nodes.keySet()) {
      assertThat(failures(node)).hasSizeGreaterThanOrEqualTo(3);
      Files.delete(folder.resolve(node).resolve("sick"));
    }

    int writes = confirmed.size();
    SOON.atMost(ofMinutes(1)).until(() -> confirmed.size() > writes + 20);
    awaitThreeReplicas();
    assertThat(terms(nodes.get("node1"))).isEmpty();
    assertThat(terms(nodes.get("node2"))).isEmpty();
    assertNoConfirmedWriteIsLost();
  }

  @Test
  @Tag("thorough")
  void noConfirmedWriteIsLostInAKillASwitchoverOrASickness() throws Exception {
    startAll();
    assertThat(get("/metrics")).contains("pacekeeper_");

    ChildJvm first = nodes.get("node3");
    Instant kill = Instant.now();
    first.process().destroyForcibly().waitFor();
    killed.put(first, Instant.now());
    report("the kill", kill, "node3");
    Files.delete(entries("node3"));
    start("node3");
    awaitThreeReplicas();

    String before = primary().node();
    Instant command = Instant.now();
    cluster.admin().switchover("store", "node3").apply();
    report("the command", command, before);
    awaitThreeReplicas();

    Files.createFile(folder.resolve("node3/sick"));
    SOON.until(() -> failures("node3").size() >= 3);
    report("the third failure", failures("node3").get(2), "node3");

    assertNoConfirmedWriteIsLost();

    ChildJvm client =
        ChildJvm.start(folder.resolve("client.log"), StoreClient.class, zooKeeper.connectString());
    jvms.add(client);
    SOON.until(() -> client.output().contains("entry 2 is confirmed"));
  }

  private void assertNoConfirmedWriteIsLost() throws Exception {
    writer.shutdown();
    assertThat(writer.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    assertThat(get("/entries").lines().filter(entry -> !entry.startsWith("time ")).distinct())
        .containsSequence(confirmed.stream().map(Write::entry).toList());
    assertOnePrimaryWithAllEntries();
  }

  private void write(StoreClient client) {
    String entry = "write " + confirmed.size();
    if (client.append(entry)) {
      confirmed.add(new Write(entry, Instant.now()));
    }
  }

  private void start(String node) throws IOException {
    ChildJvm jvm =
        ChildJvm.start(
            folder.resolve(node + "-" + jvms.size() + ".log"),
            program,
            zooKeeper.connectString(),
            node,
            "localhost",
            "0",
            folder.resolve(node).toString());
    jvms.add(jvm);
    nodes.put(node, jvm);
  }

  private Path entries(String node) {
    return folder.resolve(node).resolve("entries");
  }

  private ActiveInstance primary() {
    return SOON.until(() -> cluster.locate("store").primary(), found -> found.isPresent()).get();
  }

  private String get(String path) throws IOException {
    URI uri = URI.create("http://" + primary().published().get("address") + path);
    try (InputStream body = uri.toURL().openStream()) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Waits until each node has a companion and a copy, and the replicas have set their scores. */
  private void awaitThreeReplicas() {
    SOON.until(() ->
        cluster.locate("store").instances().size() == 3
            && nodes.keySet().stream().allMatch(node -> Files.exists(entries(node)))
            && cluster.status().nodes().stream()
                .map(ClusterStatus.NodeStatus::details)
                .allMatch(node -> node.unguarded() == null));
    int writes = confirmed.size();
    SOON.until(() -> confirmed.size() > writes + 200);
  }

  /** Prints how soon after an event another primary has confirmed a write. */
  private void report(String event, Instant at, String former) throws IOException {
    SOON.until(() -> !primary().node().equals(former));
    int writes = confirmed.size();
    SOON.until(() -> confirmed.size() > writes + 20);
    Instant promoted =
        terms(nodes.get(primary().node())).stream()
            .map(Term::from)
            .filter(at::isBefore)
            .findFirst()
            .orElseThrow();
    Write next =
        confirmed.stream()
            .filter(one -> one.confirmed().isAfter(promoted))
            .findFirst()
            .orElseThrow();
    Write last = confirmed.get(confirmed.indexOf(next) - 1);
    Duration took = Duration.between(at, next.confirmed());
    System.out.printf(
        "writes went on %s ms after %s, after a pause of %s ms%n",
        took.toMillis(), event, Duration.between(last.confirmed(), next.confirmed()).toMillis());
    assertThat(took).as("far less than a lease").isLessThan(Duration.ofSeconds(10));
  }

  private List<Instant> failures(String node) throws IOException {
    return nodes
        .get(node)
        .output()
        .lines()
        .filter(line ->
            line.contains("monitor") && line.contains("returned false") && line.contains("WARN"))
        .map(line -> instant(line.substring(0, line.indexOf(' '))))
        .toList();
  }

  private void assertOnePrimaryWithAllEntries() throws IOException {
    List<Term> terms = new ArrayList<>();
    for (ChildJvm jvm : jvms) {
      terms.addAll(terms(jvm));
    }
    terms.sort(Comparator.comparing(Term::from));
    assertThat(terms).hasSizeGreaterThanOrEqualTo(4);
    Instant free = began;
    for (Term term : terms) {
      assertThat(term.from()).as("one primary at a time: %s", terms).isAfterOrEqualTo(free);
      assertThat((long) term.entries())
          .isGreaterThanOrEqualTo(
              confirmed.stream().filter(one -> one.confirmed().isBefore(term.from())).count());
      free = term.until();
    }
  }

  private List<Term> terms(ChildJvm jvm) throws IOException {
    List<Term> terms = new ArrayList<>();
    for (var line : ROLE.matcher(jvm.output()).results().toList()) {
      Instant at = instant(line.group(1));
      if (line.group(2) != null) {
        terms.add(
            new Term(at, killed.getOrDefault(jvm, Instant.MAX), Integer.parseInt(line.group(2))));
      } else {
        Term last = terms.remove(terms.size() - 1);
        terms.add(new Term(last.from(), at, last.entries()));
      }
    }
    return terms;
  }

  /** The log has only the time of day. */
  private Instant instant(String time) {
    var logged = began.atZone(ZoneId.systemDefault()).with(LocalTime.parse(time));
    return (logged.toInstant().isBefore(began) ? logged.plusDays(1) : logged).toInstant();
  }
}
