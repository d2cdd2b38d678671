package io.pacekeeper.compatibility.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.agents.OcfAgent;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.compatibility.Release;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.programs.Ports;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.FileSystemUtils;

/**
 * Runs a cluster with everything that is stored about one, and records its documents. Asked for
 * with {@code -Dcompatibility.record=FOLDER} when a version is released.
 */
@EnabledIfSystemProperty(named = Release.RECORD, matches = ".+")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class ClusterRecordingTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Release NEWEST = Collections.max(List.of(Release.values()));

  @TempDir private Path folder;

  /** The node that is killed and fenced. */
  static final class Third {
    private Third() {}

    public static void main(String[] args) {
      try (HaNode node = Shop.node(NEWEST, args[0], Shop.CHROOT, args[1]).start()) {
        node.whenClosed().toCompletableFuture().join();
      }
    }
  }

  /** A node of the open cluster that is killed. */
  static final class Pod {
    private Pod() {}

    public static void main(String[] args) {
      try (HaNode node = Shop.pod(args[0], Shop.CHROOT, args[1]).join()) {
        node.whenClosed().toCompletableFuture().join();
      }
    }
  }

  /** A node that runs a clone, and then dies in the start of a service. */
  static final class Crashing {
    private Crashing() {}

    public static void main(String[] args) {
      Resource fatal =
          Resource.whileOpen(
                  "fatal",
                  activation -> {
                    Runtime.getRuntime().halt(1);
                    return () -> {};
                  })
              .after("cache")
              .build();
      try (HaNode node = withACache(args[0], args[1]).resource(fatal).join()) {
        node.whenClosed().toCompletableFuture().join();
      }
    }
  }

  /** A node that ends while its agent is in maintenance. */
  static final class Host {
    private Host() {}

    public static void main(String[] args) throws InterruptedException {
      Path folder = Path.of(args[2]);
      OcfAgent printer =
          OcfAgent.of("ocf:shop:Printer").parameter("state", folder.resolve("printer").toString());
      try (HaNode node =
          withACache(args[0], args[1])
              .companion(Companion.PREFERRED)
              .agentFolder(folder.resolve("agents"))
              .resource(Resource.of("printer", printer).build())
              .join()) {
        assertThat(node.awaitActive("printer", TIMEOUT)).isTrue();
        node.admin().resourceMaintenance("printer").applyAndWait(TIMEOUT);
      }
    }
  }

  /** A node whose host has a fencing device, and that is killed. */
  static final class Switched {
    private Switched() {}

    public static void main(String[] args) {
      try (HaNode node = withADevice(args[0], args[1], host -> FencingResult.succeeded()).join()) {
        node.whenClosed().toCompletableFuture().join();
      }
    }
  }

  /** A node that halts, because a service fails there and cannot be stopped. */
  static final class Halting {
    private Halting() {}

    public static void main(String[] args) {
      try (HaNode node = Breakdown.node(args[0], args[1]).join()) {
        node.whenClosed().toCompletableFuture().join();
      }
    }
  }

  @Test
  void recordsTheDocumentsOfARichCluster() throws Exception {
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"))) {
      zooKeeper.start();
      String servers = zooKeeper.connectString();
      Process third = startJvm(Third.class, servers, "node3");
      try (HaNode node1 = start(servers, "node1");
          HaNode node2 = start(servers, "node2")) {
        Pk pk = new Pk(servers, Shop.CHROOT);
        setUp(pk);
        await().atMost(TIMEOUT).until(() -> node1.status().toText().contains("fragile monitor"));
        administer(pk);
        node2.admin().ban("mail", "node3").apply();
        addTicketsAndAgents(pk);
        await()
            .atMost(TIMEOUT)
            .until(() ->
                StoredClusterTest.started(node1.status())
                    .containsAll(List.of("till", "printer", "scanner")));
        third.destroyForcibly();
        await().atMost(TIMEOUT).until(() -> pk.run("fence", "history").contains("node3"));
        save(servers);
      } finally {
        third.destroyForcibly();
      }
    }
  }

  @Test
  void recordsTheDocumentsOfALargeCluster() throws Exception {
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"))) {
      zooKeeper.start();
      String servers = zooKeeper.connectString();
      try (HaNode node1 =
              Shop.largeNode(servers, Shop.CHROOT, "node1").companion(Companion.PREFERRED).join();
          HaNode node2 =
              Shop.largeNode(servers, Shop.CHROOT, "node2").companion(Companion.PREFERRED).join()) {
        await()
            .atMost(TIMEOUT)
            .until(() -> StoredClusterTest.started(node1.status()).size() == Shop.MANY_STARTED);
        disableMany(new Pk(servers, Shop.CHROOT));
        List<String> documents = documentsAtRest(servers);
        assertThat(String.join("\n", documents))
            .contains("/config/chunk-", "/directives/chunk-", "/declared/node2/chunk-")
            .contains("/code/node1", "/plans/node1");
        Files.write(Release.recorded(LargeStoredClusterTest.FILE), documents);
      }
    }
  }

  /** Two nodes are killed, and only one of them is replaced and forgotten. */
  @Test
  void recordsTheDocumentsOfAnOpenCluster() throws Exception {
    List<Process> killed = new ArrayList<>();
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"))) {
      zooKeeper.start();
      String servers = zooKeeper.connectString();
      try (HaNode first = Shop.pod(servers, Shop.CHROOT, "pod-1").join()) {
        killed.add(startJvm(Pod.class, servers, "pod-2"));
        killed.add(startJvm(Pod.class, servers, "pod-3"));
        await().atMost(TIMEOUT).until(() -> caches(first) == 3);
        killed.forEach(Process::destroyForcibly);
        await().atMost(TIMEOUT).until(() -> caches(first) == 1);
        try (HaNode fourth = Shop.pod(servers, Shop.CHROOT, "pod-4").join()) {
          await()
              .atMost(TIMEOUT)
              .until(() -> caches(fourth) == 2 && fourth.status().nodes().size() == 3);
          List<String> documents = documentsAtRest(servers);
          assertThat(String.join("\n", documents))
              .contains("\"renewed\":", "\"replacedBy\":", "\"departed\":", "\"retry");
          Files.write(Release.recorded(OpenStoredClusterTest.FILE), documents);
        }
      }
    } finally {
      killed.forEach(Process::destroyForcibly);
    }
  }

  @Test
  void recordsTheDocumentsOfAClusterOfPeers() throws Exception {
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"))) {
      zooKeeper.start();
      String servers = zooKeeper.connectString();
      Office office = new Office();
      try (HaNode node1 = office.peer(servers, Shop.CHROOT, "node1").join();
          HaNode node2 = office.peer(servers, Shop.CHROOT, "node2").join()) {
        Office.awaitFirstRuns(node1);
        await()
            .atMost(TIMEOUT)
            .until(
                () -> node1.localStatus().survivesOutage() && node2.localStatus().survivesOutage());
        administerTheOffice(new Pk(servers, Shop.CHROOT));
        List<String> documents = documentsAtRest(servers);
        assertThat(String.join("\n", documents))
            .contains("/checkpoints/", "\"witnesses\":", "\"sharded\":", "\"longStop\":");
        Files.write(Release.recorded(StoredOfficeTest.FILE), documents);
        try (StoredCluster cluster = new StoredCluster(servers, documents)) {
          for (StoredOfficeTest.Listing listing : StoredOfficeTest.Listing.values()) {
            Files.writeString(
                Release.recorded(listing.file()), listing.of(cluster).toPrettyString() + "\n");
          }
          // Of the copy, because a checksum keeps the machine's ids from being replaced afterwards.
          cluster
              .pk()
              .run(
                  "cluster", "backup", Release.recorded(BackupFileTest.FILE).toString(), "--force");
        }
      }
    }
    recordARetiredCluster();
  }

  /** It has the marks of both a restore and a move. */
  private void recordARetiredCluster() throws Exception {
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder.resolve("restored"))) {
      zooKeeper.start();
      String servers = zooKeeper.connectString();
      Pk pk = new Pk(servers, Shop.CHROOT);
      pk.run(
          "cluster",
          "restore",
          Release.recorded(BackupFileTest.FILE).toString(),
          "--source-is-dead");
      try (HaNode node =
              new Office().declare(Shop.plainNode(servers, Shop.CHROOT, "node1")).join();
          HaNode other =
              new Office().declare(Shop.plainNode(servers, Shop.CHROOT, "node2")).join()) {
        Office.awaitFirstRuns(node);
        pk.run("cluster", "retire");
      }
      Files.write(Release.recorded(RetiredClusterTest.FILE), documentsAtRest(servers));
    }
  }

  /** Needs PostgreSQL. Both jobs are in their runs, and only one of them has committed. */
  @Test
  void recordsTheRowsOfADatabase() throws Exception {
    try (PostgresServer server = new PostgresServer()) {
      String name = server.newDatabase();
      String url = server.url(name, name);
      PostgresServer.query(url, Billing.TABLE);
      CountDownLatch recorded = new CountDownLatch(1);
      Billing billing = new Billing(url, recorded);
      try (HaNode node1 = billing.node("node1").join();
          HaNode node2 = billing.node("node2").join()) {
        try {
          billing.awaitTheMiddleOfItsRuns();
          List<String> rows = DatabaseRows.save(url);
          Files.write(
              Release.recorded(StoredDatabaseTest.FILE),
              rows.stream().map(this::withoutThisMachine).toList());
        } finally {
          recorded.countDown();
        }
      }
    }
  }

  @Test
  void recordsOpenDueTimesAndAGraceInZooKeeper() throws Exception {
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"))) {
      zooKeeper.start();
      String servers = zooKeeper.connectString();
      List<String> documents =
          Arrears.record(
              () -> Shop.plainNode(servers, Shop.CHROOT, Arrears.NODE),
              () -> documentsAtRest(servers));
      Files.write(Release.recorded(StoredArrearsTest.DOCUMENTS), documents);
      try (StoredCluster cluster = new StoredCluster(servers, documents)) {
        Files.writeString(
            Release.recorded(StoredArrearsTest.HISTORY),
            StoredArrearsTest.history(cluster).toPrettyString() + "\n");
        cluster
            .pk()
            .run("cluster", "backup", Release.recorded(Arrears.BACKUP).toString(), "--force");
      }
    }
  }

  @Test
  void recordsOpenDueTimesAndAGraceInADatabase() throws Exception {
    try (PostgresServer server = new PostgresServer()) {
      String name = server.newDatabase();
      String url = server.url(name, name);
      List<String> rows =
          Arrears.record(
              () -> Shop.nodeInDatabase(url, Arrears.NODE), () -> DatabaseRows.save(url));
      Files.write(
          Release.recorded(StoredDatabaseTest.ARREARS),
          rows.stream().map(this::withoutThisMachine).toList());
    }
  }

  @Test
  void recordsDueTimesWithoutARunInADatabase() throws Exception {
    try (PostgresServer server = new PostgresServer()) {
      String name = server.newDatabase();
      String url = server.url(name, name);
      Gaps gaps = new Gaps(url);
      gaps.bringAbout();
      Files.write(
          Release.recorded(Gaps.ROWS),
          DatabaseRows.save(url).stream().map(this::withoutThisMachine).toList());
      Files.writeString(Release.recorded(Gaps.HISTORIES), gaps.histories().toPrettyString() + "\n");
    }
  }

  /** ZooKeeper is restored under a node. Its job waits, until an administrator ends the wait. */
  @Test
  void recordsTheWaitOfJobsAfterTheStoreWentBack() throws Exception {
    Path data = folder.resolve("zookeeper");
    Path copy = folder.resolve("copy");
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(data, Ports.reserve())) {
      zooKeeper.start();
      String servers = zooKeeper.connectString();
      Pk pk = new Pk(servers, Shop.CHROOT);
      Resource report = Job.fixedRate("report", Office.RARELY, run -> {}).build();
      try (HaNode node = Shop.plainNode(servers, Shop.CHROOT, "node1").resource(report).join()) {
        pk.run("property", "set", "max-lease=10s");
      }
      zooKeeper.stop();
      FileSystemUtils.copyRecursively(data, copy);
      zooKeeper.start();
      try (HaNode node = Shop.plainNode(servers, Shop.CHROOT, "node1").resource(report).join()) {
        assertThat(node.awaitActive("report", TIMEOUT)).isTrue();
        zooKeeper.stop();
        FileSystemUtils.deleteRecursively(data);
        Files.move(copy, data);
        zooKeeper.start();
        await().atMost(TIMEOUT).until(() -> !node.isActive("report"));
        saveWhenStored("jobsWaited", servers, TroubledStoredClusterTest.WAITING);
        pk.run("token", "raise", "--confirm-stopped");
        saveWhenStored("waitsEnded", servers, TroubledStoredClusterTest.CONFIRMED);
      }
    }
  }

  /** ZooKeeper restarts with an empty folder, and the running node creates the cluster again. */
  @Test
  void recordsAClusterWhoseStoreWasWiped() throws Exception {
    Path data = folder.resolve("zookeeper");
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(data, Ports.reserve())) {
      zooKeeper.start();
      String servers = zooKeeper.connectString();
      try (HaNode node = withACache(servers, "node1").join()) {
        assertThat(node.awaitActive("cache", TIMEOUT)).isTrue();
        zooKeeper.stop();
        FileSystemUtils.deleteRecursively(data);
        zooKeeper.start();
        await().atMost(TIMEOUT).until(() -> !node.isActive("cache"));
        assertThat(node.awaitActive("cache", TIMEOUT.multipliedBy(2))).isTrue();
        saveWhenStored("\"wiped\":", servers, TroubledStoredClusterTest.WIPED);
      }
    }
  }

  @Test
  void recordsTheJobOfAPrimaryAndThePauseOfADroppedService() throws Exception {
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"))) {
      zooKeeper.start();
      String servers = zooKeeper.connectString();
      Files.write(
          Release.recorded(StoredRegistryTest.FILE),
          Registry.record(
              () -> Shop.plainNode(servers, Shop.CHROOT, Registry.NODE),
              () -> documentsAtRest(servers)));
    }
  }

  /** A service and a primary have each failed three times on node1, and node2 has taken over. */
  @Test
  void recordsServicesThatHaveLeftTheirSickNode() throws Exception {
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"))) {
      zooKeeper.start();
      String servers = zooKeeper.connectString();
      Sickness sickness = new Sickness();
      try (HaNode node1 = sickness.node(servers, "node1").join();
          HaNode node2 = sickness.node(servers, "node2").join()) {
        sickness.bringAbout(node1, node2);
        List<String> documents = documentsAtRest(servers);
        assertThat(String.join("\n", documents))
            .contains("\"unproven\":", "\"released\":")
            .containsPattern("\"omitted\":\\[[^]]*\"" + TroubledStoredClusterTest.OMITTED + "\"");
        Files.write(Release.recorded(TroubledStoredClusterTest.SICK), documents);
        try (StoredCluster cluster = new StoredCluster(servers, documents)) {
          Files.writeString(
              Release.recorded(TroubledStoredClusterTest.SICK_HISTORY),
              TroubledStoredClusterTest.historyOfTheOmittedService(cluster).toPrettyString()
                  + "\n");
        }
      }
    }
  }

  /** The device is still working when an administrator withdraws the fencing of a lost node. */
  @Test
  void recordsAWithdrawnFencingDuringTheCallOfADevice() throws Exception {
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"))) {
      zooKeeper.start();
      String servers = zooKeeper.connectString();
      CountDownLatch called = new CountDownLatch(1);
      CountDownLatch recorded = new CountDownLatch(1);
      FencingDevice slow =
          host -> {
            called.countDown();
            recorded.await();
            return FencingResult.succeeded();
          };
      try (HaNode node1 = withADevice(servers, "node1", slow).join()) {
        Process lost = startJvm(Switched.class, servers, "node2");
        try {
          await().atMost(TIMEOUT).until(() -> caches(node1) == 2);
          lost.destroyForcibly();
          assertThat(called.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
          await().atMost(TIMEOUT).until(() -> caches(node1) == 1);
          new Pk(servers, Shop.CHROOT).run("fence", "withdraw", "node2");
          List<String> documents = documentsAtRest(servers);
          assertThat(String.join("\n", documents)).contains("\"switching\":", "\"sparedLease\":");
          Files.write(Release.recorded(TroubledStoredClusterTest.SWITCHING), documents);
        } finally {
          recorded.countDown();
          lost.destroyForcibly();
        }
      }
    }
  }

  /** The engine has halted node2, and has then run on node1 for a minute. */
  @Test
  void recordsAHaltAndASplitReboot() throws Exception {
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"))) {
      zooKeeper.start();
      String servers = zooKeeper.connectString();
      try (HaNode node1 = Breakdown.node(servers, "node1").join()) {
        assertThat(node1.awaitActive("engine", TIMEOUT)).isTrue();
        assertThat(runJvm(Halting.class, servers, "node2")).isNotZero();
        assertThat(node1.awaitActive("engine", TIMEOUT)).isTrue();
        saveWhenStored("\"lasted\":", servers, TroubledStoredClusterTest.HALTED);
        assertThat(Files.readString(Release.recorded(TroubledStoredClusterTest.HALTED)))
            .contains(TroubledStoredClusterTest.HALTED_FIELDS);
      }
    }
  }

  private static ZooKeeperNode.Builder withADevice(
      String servers, String name, FencingDevice device) {
    return withACache(servers, name)
        .fencingDevice(
            FencingDeviceDefinition.builder("pdu").hosts("node2").timeout(TIMEOUT).build(), device);
  }

  private void saveWhenStored(String field, String servers, String file) throws IOException {
    Files.write(
        Release.recorded(file),
        await()
            .atMost(TIMEOUT)
            .ignoreException(KeeperException.NoNodeException.class)
            .until(() -> documentsAtRest(servers), lines -> lines.toString().contains(field)));
  }

  private static void administerTheOffice(Pk pk) throws ReflectiveOperationException {
    for (String command :
        List.of(
            "resource move tenant:1 node2 --sticky",
            "job pause nightly",
            "resource meta front resource-stickiness=9",
            "resource ban front node1",
            "resource disable front --owner ann",
            "constraint order stop importer then stop report symmetrical=false id=stops",
            "constraint order set importer report sequential=false require-all=false set front setoptions id=either",
            "constraint colocation add export with importer 5 node-attribute=rack influence=false id=rack",
            "constraint location importer rule id=dated score=5 time-zone=Europe/Berlin date gt 2020-01-01",
            "constraint location report rule id=weighed score-attribute=weight defined weight",
            "constraint location add unprobed nightly node2 -INFINITY resource-discovery=never")) {
      pk.run(command.split(" "));
    }
  }

  /** Much of this ends by itself, so only the documents are recorded, and not what pk shows. */
  @Test
  void recordsTheDocumentsOfATroubledCluster() throws Exception {
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"))) {
      zooKeeper.start();
      String servers = zooKeeper.connectString();
      Pk pk = new Pk(servers, Shop.CHROOT);
      CountDownLatch recorded = new CountDownLatch(1);
      Resource slow =
          Resource.whileOpen("slow", activation -> recorded::await).stopTimeout(TIMEOUT).build();
      try (HaNode node1 = withACache(servers, "node1").resource(slow).join()) {
        pk.run("property", "set", "no-quorum-policy=ignore");
        assertThat(runJvm(Crashing.class, servers, "node3")).isOne();
        await().atMost(TIMEOUT).until(() -> pk.run("fence", "history").contains("node3"));
        try (HaNode node3 = withACache(servers, "node3").join()) {
          assertThat(runJvm(Host.class, servers, "node2")).isZero();
          var _ = node1.admin().restart("slow").applyAsync();
          List<String> documents = documentsAtRest(servers);
          recorded.countDown();
          assertThat(String.join("\n", documents))
              .contains(
                  "\"crashes\":", "\"spared\":", "\"kept\":", "\"agentValues\":", "\"transient\":");
          Files.write(Release.recorded(TroubledStoredClusterTest.FILE), documents);
        } finally {
          recorded.countDown();
        }
      }
    }
  }

  private static ZooKeeperNode.Builder withACache(String servers, String name) {
    return Shop.plainNode(servers, Shop.CHROOT, name)
        .resource(Shop.service("cache").cloned(clone -> clone.interleave(true)).build());
  }

  private int runJvm(Class<?> main, String servers, String node) throws Exception {
    Process jvm = startJvm(main, servers, node);
    try {
      return jvm.onExit().get(TIMEOUT.toSeconds(), TimeUnit.SECONDS).exitValue();
    } finally {
      jvm.destroyForcibly();
    }
  }

  private static long caches(HaNode node) {
    return node.status().resources().stream()
        .filter(resource -> resource.id().equals("cache"))
        .flatMap(resource -> resource.active().stream())
        .filter(instance -> instance.phase() == ClusterStatus.Phase.STARTED)
        .count();
  }

  /** Directives are cut into chunks only above 512 KB, because operators cannot create a chunk. */
  private static void disableMany(Pk pk) throws ReflectiveOperationException {
    for (String owner : Shop.MANY_OWNERS) {
      List<String> words = new ArrayList<>(List.of("resource", "disable", "--owner", owner));
      words.addAll(List.of("--reason", Shop.LONG_REASON));
      for (int i = 0; i < Shop.MANY_DISABLED; i++) {
        words.add("shelf-" + (Shop.MANY_STARTED + i));
      }
      pk.run(words.toArray(String[]::new));
    }
  }

  /** Only the recording runs agents: the nodes of a test that joins the cluster run no program. */
  private HaNode start(String servers, String name) throws IOException {
    ZooKeeperNode.Builder node =
        Shop.node(NEWEST, servers, Shop.CHROOT, name)
            .companion(Companion.PREFERRED)
            .schedulerInputs(folder.resolve("inputs"));
    if (name.equals("node2")) {
      OcfAgent printer =
          OcfAgent.of("ocf:pacemaker:Dummy")
              .parameter("state", folder.resolve("printer").toString())
              .secretFile("passwd", Files.writeString(folder.resolve("printer-pin"), "1234"));
      node.hostAgents(true)
          .agentFolder(folder.resolve("agents"))
          .resource(Resource.of("printer", printer).build());
    }
    return node.start();
  }

  private Process startJvm(Class<?> main, String servers, String node) throws IOException {
    ProcessBuilder jvm =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx256m",
            "-cp",
            System.getProperty("java.class.path"),
            main.getName(),
            servers,
            node,
            folder.toString());
    jvm.environment().put("OCF_ROOT", Path.of("src/test/ocf").toAbsolutePath().toString());
    return jvm.redirectErrorStream(true)
        .redirectOutput(folder.resolve(node + ".log").toFile())
        .start();
  }

  private static void setUp(Pk pk) throws ReflectiveOperationException {
    await().atMost(TIMEOUT).untilAsserted(() -> pk.run("host", "auth", "node1", "node2", "node3"));
    pk.run("cluster", "setup", "shop", "node1", "node2", "node3", "--enable", "--start");
  }

  private static void administer(Pk pk) throws ReflectiveOperationException {
    pk.run("property", "set", "cluster-delay=45s", "placement-strategy=balanced");
    pk.run("constraint", "location", "add", "mail-home", "mail", "node2", "30");
    pk.run("resource", "ban", "search", "node2");
    pk.run("resource", "move", "web", "node2", "--sticky");
    pk.run("resource", "meta", "mail", "resource-stickiness=7", "migration-threshold=4");
    pk.run("resource", "utilization", "mail", "memory=3");
    pk.run("resource", "disable", "search", "--owner", "ann", "--reason", "new index");
    pk.run("resource", "maintenance", "cache", "--owner", "alice", "--reason", "looking around");
    pk.run("node", "attribute", "node2", "zone=west");
    pk.run("node", "utilization", "node2", "memory=48");
    pk.run("node", "standby", "node3", "--owner", "backup", "--reason", "nightly copy");
    pk.run("node", "maintenance", "node3", "--reason", "new disks");
    pk.run("access", "grant", "observer", "dashboard");
    pk.run("access", "grant", "operator", "ann");
    pk.run("token", "raise", "--above", "100.0");
    pk.run("resource", "cleanup", "ledger");
  }

  /** Needs the agents {@code ocf:pacemaker:Dummy} and {@code fence_dummy}. */
  private void addTicketsAndAgents(Pk pk) throws ReflectiveOperationException {
    pk.run("ticket", "grant", "site");
    pk.run("ticket", "grant", "other-site");
    pk.run("ticket", "standby", "other-site");
    pk.run("constraint", "order", "ledger", "then", "till", "id=till-after-ledger");
    pk.run(
        "constraint", "colocation", "add", "basket", "with", "till", "50", "id=basket-with-till");
    pk.run("resource", "defaults", "resource-stickiness=3");
    pk.run(
        "resource",
        "create",
        "scanner",
        "ocf:pacemaker:Dummy",
        "state=" + folder.resolve("scanner"),
        "op",
        "monitor",
        "interval=30s");
    pk.run("fence", "device", "create", "switch", "fence_dummy", "pcmk_host_list=node3");
  }

  private List<String> documentsAtRest(String servers) throws Exception {
    AtomicReference<List<String>> documents = new AtomicReference<>(List.of());
    ZooKeeper client = Shop.connect(servers);
    try {
      // A cluster at rest writes nothing but its leases, each with the data that it had.
      await()
          .pollInterval(Duration.ofSeconds(3))
          .atMost(TIMEOUT)
          .until(() -> {
            List<String> now = ZooKeeperTree.save(client, Shop.CHROOT + "/" + Shop.CLUSTER);
            return now.equals(documents.getAndSet(now));
          });
    } finally {
      client.close();
    }
    return documents.get().stream().map(this::withoutThisMachine).toList();
  }

  /** Replaces the temporary folder and the ids of the machine. The pom sets the host's name. */
  private String withoutThisMachine(String text) {
    return text.replace(folder.toString(), "/var/lib/shop")
        .replaceAll("(\"(hardware|boot|namespaces)\" ?: ?)\"[^\"]+\"", "$1\"recorded-$2\"");
  }

  private void save(String servers) throws Exception {
    List<String> documents = documentsAtRest(servers);
    Files.write(Release.recorded("documents.txt"), documents);
    Path input = Release.recorded("scheduler-input.json");
    Files.writeString(input, withoutThisMachine(Files.readString(lastInput())));
    try (StoredCluster cluster = new StoredCluster(servers, documents)) {
      for (StoredCluster.Shown shown : StoredCluster.Shown.values()) {
        String json = cluster.show(shown, input).toPrettyString();
        Files.writeString(Release.recorded(shown.file), json + "\n");
      }
    }
  }

  private Path lastInput() throws IOException {
    try (Stream<Path> files = Files.list(folder.resolve("inputs"))) {
      return files
          .filter(file -> file.toString().endsWith(".json"))
          .max(Comparator.comparingLong(file -> file.toFile().lastModified()))
          .orElseThrow();
    }
  }
}
