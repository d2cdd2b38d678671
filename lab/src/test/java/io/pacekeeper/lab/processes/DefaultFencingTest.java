package io.pacekeeper.lab.processes;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.programs.Ensemble;
import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.programs.TcpProxy;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Real JVMs with a device and all defaults. node1 joins first, so it is the DC. */
@Tag("thorough")
@EnabledOnOs(value = OS.LINUX, disabledReason = "companions need Linux")
class DefaultFencingTest {
  enum Store {
    ZOOKEEPER,
    POSTGRESQL
  }

  private static final String TODAY = System.getProperty("java.class.path");

  @TempDir Path folder;
  private final Deque<AutoCloseable> open = new ArrayDeque<>();
  private final Map<String, ChildJvm> jvms = new HashMap<>();
  private Path journal;
  private String address;
  private Executable stopStore;
  private Executable startStore;

  /** Between node3 and a store of one server. */
  private TcpProxy network;

  private String addressOfNode3;

  @BeforeEach
  void createJournal() throws IOException {
    journal = Files.createFile(folder.resolve("journal"));
  }

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable one : open) {
      one.close();
    }
  }

  @ParameterizedTest
  @EnumSource
  void aFrozenHostIsSwitchedOffOnceWhetherItIsTheDcOrNot(Store store) throws Exception {
    use(store);
    form(TODAY);

    freezeUntilItsServiceIsBack("node3");
    freezeUntilItsServiceIsBack("node1");

    assertCallsStay(ofSeconds(10), "off node3", "off node1");
  }

  @ParameterizedTest
  @EnumSource
  void aCutARestartOfAJvmAndARestartOfTheStoreCallNoDevice(Store store) throws Throwable {
    use(store);
    form(TODAY);

    cutNode3();

    jvms.get("node2").process().destroyForcibly();
    assertCallsStay(ofSeconds(5));
    start("node2", TODAY);
    assertCallsStay(ofSeconds(20));
    awaitAtHome("node2");

    restartStore();
  }

  @ParameterizedTest
  @EnumSource
  void aDcOfTheLastReleaseSparesANodeThatIsCutOffAndFencesAFrozenOne(Store store) throws Exception {
    use(store);
    form(ReleasedLibrary.classPath(ReleasedLibrary.V0_6_0));

    cutNode3();
    freezeUntilItsServiceIsBack("node3");

    assertCallsStay(ofSeconds(10), "off node3");
  }

  @Test
  void aFrozenLeaderOfZooKeeperWithItsSampleConfigurationCallsNoDevice() throws Exception {
    Ensemble ensemble =
        keep(
            new Ensemble(
                folder,
                3,
                List.of("tickTime=2000", "initLimit=10", "syncLimit=5"),
                file ->
                    ChildJvm.command(
                        List.of("-Xmx128m", "-XX:TieredStopAtLevel=1"),
                        "org.apache.zookeeper.server.quorum.QuorumPeerMain",
                        file)));
    address = ensemble.connectString();
    addressOfNode3 = address;
    form(TODAY);

    ensemble.leader().freeze();

    assertCallsStay(ofSeconds(70));
    SwitchedNode.NAMES.forEach(this::awaitAtHome);
  }

  private void cutNode3() {
    network.freeze();
    assertCallsStay(ofSeconds(8));
    network.heal();
    assertCallsStay(ofSeconds(15));
  }

  private void restartStore() throws Throwable {
    stopStore.execute();
    assertCallsStay(ofMinutes(1));
    startStore.execute();
    assertCallsStay(ofSeconds(50));
    SwitchedNode.NAMES.forEach(this::awaitAtHome);
  }

  private void freezeUntilItsServiceIsBack(String node) throws Exception {
    Process jvm = jvms.get(node).process();
    String companions =
        jvm.descendants().map(child -> " " + child.pid()).collect(Collectors.joining());
    long frozen = System.nanoTime();
    ChildJvm.run(
        folder.resolve("kill.log"),
        new ProcessBuilder("sh", "-c", "kill -STOP " + jvm.pid() + companions));

    await().atMost(ofSeconds(25)).until(() -> !newsOfService(node).endsWith(node));

    LongRun.result("frozen node=%s gap_ms=%d", node, (System.nanoTime() - frozen) / 1_000_000);
    assertThat(jvm.isAlive()).as("the frozen JVM lives").isFalse();
  }

  private void assertCallsStay(Duration time, String... calls) {
    EvidenceCluster.pass(time);
    assertThat(journal)
        .content()
        .satisfies(
            text ->
                assertThat(text.lines().filter(line -> line.startsWith("off ")))
                    .containsExactly(calls));
  }

  private void use(Store store) throws Exception {
    String server;
    if (store == Store.POSTGRESQL) {
      assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");
      PostgresServer postgres = keep(new PostgresServer());
      server = postgres.address();
      address = postgres.url();
      stopStore = postgres::stop;
      startStore = postgres::start;
    } else {
      EmbeddedZooKeeper zooKeeper = keep(new EmbeddedZooKeeper(folder.resolve("zookeeper")));
      zooKeeper.start();
      server = zooKeeper.connectString();
      address = server;
      stopStore = zooKeeper::stop;
      startStore = zooKeeper::start;
    }
    network = keep(new TcpProxy(server));
    addressOfNode3 = address.replace(server, network.connectString());
    assertThat(addressOfNode3).isNotEqualTo(address);
  }

  private void form(String libraryOfDc) throws IOException {
    for (String node : SwitchedNode.NAMES) {
      start(node, node.equals("node1") ? libraryOfDc : TODAY);
      awaitAtHome(node);
    }
    assertCallsStay(ofSeconds(5));
  }

  private void start(String node, String classPath) throws IOException {
    String store = node.equals("node3") ? addressOfNode3 : address;
    jvms.put(
        node,
        keep(
            ChildJvm.startOn(
                classPath,
                folder.resolve(node + ".log"),
                SwitchedNode.class,
                store,
                node,
                journal.toString())));
  }

  private void awaitAtHome(String node) {
    await()
        .atMost(ofSeconds(90))
        .untilAsserted(
            () ->
                assertThat(newsOfService(node))
                    .as("%s", jvms.get(node).output())
                    .endsWith("starts on " + node));
    assertThat(jvms.get(node).process().isAlive()).isTrue();
  }

  private String newsOfService(String home) throws IOException {
    return Files.readAllLines(journal).stream()
        .filter(line -> line.startsWith("of-" + home))
        .reduce("", (earlier, later) -> later);
  }

  private <T extends AutoCloseable> T keep(T one) {
    open.push(one);
    return one;
  }
}
