package io.pacekeeper.cli.access;

import static io.pacekeeper.cli.advice.Advice.advised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.agents.FenceAgent;
import io.pacekeeper.agents.host.AgentCatalog;
import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.JoinException;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.cli.Pk;
import io.pacekeeper.cli.PkCall;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.programs.OwnNetwork;
import io.pacekeeper.programs.TcpProxy;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No command creates a cluster that is open to a network, and no agent runs in one, unasked. */
@Tag("slow")
class OpenClusterCommandsTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final String RUNS_PROGRAMS = "could run programs";

  @TempDir Path folder;
  private EmbeddedZooKeeper server;
  private TcpProxy network;
  private Path secret;

  @BeforeEach
  void startServer() throws IOException {
    assumeTrue(OwnNetwork.exists(), OwnNetwork.MISSING);
    server = new EmbeddedZooKeeper(folder.resolve("zookeeper"));
    server.start();
    network = OwnNetwork.to(server.connectString());
    secret = Files.writeString(folder.resolve("secret"), "shop:pw\n");
  }

  @AfterEach
  void stopServer() {
    if (server != null) {
      network.close();
      server.close();
    }
  }

  private PkCall pk(String line) {
    return PkCall.pk(
        Map.of("PACEKEEPER_STORE", network.connectString(), "PACEKEEPER_CLUSTER", "shop"),
        line.split(" "));
  }

  private String done(String line) {
    PkCall call = pk(line);
    assertThat(call.status()).as("%s: %s%s", line, call.out(), call.err()).isZero();
    return call.out();
  }

  private ZooKeeperNode.Builder node(String servers) {
    return ZooKeeperNode.builder(servers)
        .cluster("shop")
        .node("node1")
        .companion(Companion.OFF)
        .startupDelay(Duration.ZERO)
        .agentFolder(folder)
        .joinTimeout(TIMEOUT);
  }

  private ZooKeeperNode.Builder node() {
    return node(network.connectString());
  }

  private ZooKeeperNode.Builder withAgents(String how, ZooKeeperNode.Builder node) {
    return how.equals("hostAgents") ? node.hostAgents(true) : node.resource(agent());
  }

  private static Resource agent() {
    return Resource.of("printer", new AgentDefinition("ocf:shop:Printer")).build();
  }

  private void createOpenCluster() {
    node().noCredentials(true).join().close();
  }

  /** Returns a command that creates the cluster. */
  private String creating(String verb) throws IOException {
    Path file = folder.resolve("file");
    if (verb.equals("setup")) {
      return "cluster setup shop node1";
    } else if (verb.equals("import")) {
      Files.writeString(
          file,
          """
          <cib validate-with='pacemaker-3.9' epoch='1' num_updates='0' admin_epoch='0'>
          <configuration><crm_config/><nodes/><resources/><constraints/></configuration><status/></cib>
          """);
    } else {
      done("cluster setup shop node1 --chroot /old --no-credentials");
      done("cluster backup --chroot /old " + file);
    }
    return "cluster %s %s".formatted(verb, file);
  }

  @ParameterizedTest
  @ValueSource(strings = {"setup", "import", "restore"})
  void aCommandCreatesNoOpenClusterAndBothRemediesWork(String verb) throws IOException {
    String command = creating(verb);

    PkCall refused = pk(command);

    assertThat(refused.status()).isOne();
    assertThat(refused.err())
        .contains("would be open to everybody", "--credentials-file", "--no-credentials")
        .hasLineCount(1);
    assertThat(pk("status").err()).contains("no cluster");

    done(command + " --credentials-file " + secret);
    assertThat(pk("status").err()).contains("it is protected");

    done(command + " --chroot /trial --no-credentials");
    assertThat(done("access list --chroot /trial")).contains("The cluster is open");
  }

  @ParameterizedTest
  @ValueSource(strings = {"setup", "import", "restore"})
  void onLoopbackACommandNeedsNoFlag(String verb) throws IOException {
    done(creating(verb) + " --store " + server.connectString());
  }

  @Test
  void theTrialOfARestoreRefusesWhatTheRestoreWould() throws IOException {
    String trial = creating("restore") + " --dry-run";

    assertThat(pk(trial).err()).contains("would be open to everybody");

    done(trial + " --no-credentials");
    done(trial + " --unprotected");
    done(trial + " --credentials-file " + secret);
  }

  @Test
  void theAdviceForAnEmptyOpenZnodeProtectsIt() throws Exception {
    try (ZooKeeper owner = new ZooKeeper(server.connectString(), 30_000, event -> {})) {
      owner.create("/shop", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }
    Supplier<HaNode> join = () -> node().chroot("/").credentialsFile(secret).join();
    String refusal = catchThrowable(join::get).getMessage();

    String protect = String.join(" ", advised("pk access protect", refusal));
    done(protect + " --chroot / --credentials-file " + secret);

    join.get().close();
    assertThat(pk("status --chroot /").err()).contains("it is protected");
  }

  @ParameterizedTest
  @ValueSource(strings = {"hostAgents", "declared"})
  void aNodeWithAgentsJoinsAnOpenClusterOnlyOnceThatIsProtected(String how) {
    createOpenCluster();
    assertThatThrownBy(() -> withAgents(how, node()).join().close())
        .isInstanceOf(JoinException.class)
        .hasMessageContaining(RUNS_PROGRAMS);

    // Its own credentials keep nobody out.
    try (HaNode node = withAgents(how, node()).credentialsFile(secret).start()) {
      String refusal =
          await()
              .atMost(TIMEOUT)
              .until(() -> node.joinProblem().orElse(""), why -> why.contains(RUNS_PROGRAMS));

      done(
          String.join(" ", advised("pk access protect", refusal))
              + " --credentials-file "
              + secret);

      await()
          .atMost(TIMEOUT)
          .untilAsserted(() ->
              assertThat(pk("status --credentials-file " + secret).out())
                  .containsPattern("node1 +online"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"hostAgents", "declared"})
  void aNodeWithAgentsJoinsAnOpenClusterIfAskedOrOnLoopback(String how) {
    createOpenCluster();
    assertThatThrownBy(() -> withAgents(how, node()).join().close())
        .hasMessageContaining("noCredentials(true)");

    withAgents(how, node()).noCredentials(true).join().close();
    withAgents(how, node(server.connectString())).join().close();
  }

  @Test
  void anAgentThatIsAddedBeforeTheStartCountsAsDeclared() {
    createOpenCluster();
    try (HaNode node = node().build()) {
      node.add(agent());

      assertThatThrownBy(node::join).hasMessageContaining(RUNS_PROGRAMS);
    }
  }

  @Test
  void aRunningNodeTakesAnAgentOnlyOnceItsClusterIsProtected() {
    createOpenCluster();
    try (HaNode node = node().credentialsFile(secret).join()) {
      assertThatThrownBy(() -> node.add(agent()))
          .isInstanceOf(HaException.class)
          .hasMessageContainingAll(RUNS_PROGRAMS, "pk access protect");

      done("access protect --credentials-file " + secret);

      node.add(agent());
    }
  }

  @Test
  void theJarOfTheAgentsAloneDoesNotCount() {
    createOpenCluster();

    node().join().close();
  }

  @Test
  void aFenceAgentInCodeDoesNotCount() {
    assumeTrue(AgentCatalog.ofHost().has("fence_dummy"), "skipped: fence-agents is not installed");
    createOpenCluster();

    node()
        .fencingDevice(
            FencingDeviceDefinition.builder("dummy").host("node2", "2").build(),
            FenceAgent.of("fence_dummy").parameter("status_file", folder + "/power"))
        .join()
        .close();
  }

  @Test
  void aHostJoinsAnOpenClusterOnlyWithTheAdvisedFlag() throws Exception {
    createOpenCluster();
    String command =
        "host run --store %s --cluster shop --node host1 --folder %s --credentials-file %s"
            .formatted(network.connectString(), folder, secret);

    assertThat(runUntil(command, RUNS_PROGRAMS)).contains("--no-credentials");
    runUntil(command + " --no-credentials", "host1 joined");
  }

  private String runUntil(String command, String line) throws Exception {
    try (ChildJvm host =
        ChildJvm.start(
            Files.createTempFile(folder, "host", ".log"), Pk.class, command.split(" "))) {
      return await().atMost(TIMEOUT).until(host::output, output -> output.contains(line));
    }
  }
}
