package io.pacekeeper.cli.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.agents.host.AgentCatalog;
import io.pacekeeper.api.AgentDefinition;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.cli.PkCall;
import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No observer or operator gets to read the password of an agent, unless an admin forces that. */
@Tag("slow")
class AgentPasswordsTest {
  private static final String PASSWORD = "hunter2";
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir Path folder;
  @AutoClose private EmbeddedZooKeeper server;
  private Path secret;
  private Path anna;

  @BeforeEach
  void createAProtectedCluster() throws IOException {
    server = new EmbeddedZooKeeper(folder.resolve("zookeeper"));
    server.start();
    secret = Files.writeString(folder.resolve("secret"), "shop:pw\n");
    anna = Files.writeString(folder.resolve("anna"), "anna:hers\n");
    node().join().close();
  }

  private ZooKeeperNode.Builder node() {
    return ZooKeeperNode.builder(server.connectString())
        .cluster("shop")
        .node("node1")
        .credentialsFile(secret)
        .companion(Companion.OFF)
        .agentFolder(folder)
        .startupDelay(Duration.ZERO);
  }

  private PkCall pk(String line) {
    return PkCall.pk(
        Map.of(
            "PACEKEEPER_STORE", server.connectString(),
            "PACEKEEPER_CLUSTER", "shop",
            "PACEKEEPER_CREDENTIALS_FILE", secret.toString()),
        line.split(" "));
  }

  private String done(String line) {
    PkCall call = pk(line);
    assertThat(call.status()).as("%s: %s%s", line, call.out(), call.err()).isZero();
    return call.out();
  }

  private String grant(String role) {
    return "access grant %s anna --password-file %s".formatted(role, anna);
  }

  private void assertRefused(String line, String password) {
    PkCall call = pk(line);
    assertThat(call.status()).as(call.out()).isOne();
    assertThat(call.err())
        .contains("anna could read", password, "NAME@file=PATH", "--force")
        .doesNotContain(PASSWORD)
        .hasLineCount(1);
  }

  /** Returns all that Anna can read with a client of the store. */
  private String readByAnna() {
    try (ZooKeeperClusterClient client =
        ZooKeeperClusterClient.builder(server.connectString()).credentialsFile(anna).connect()) {
      return client.documents().stream()
          .map(stored -> DocumentFormat.write(stored.document()).toString())
          .collect(Collectors.joining());
    }
  }

  private static void assumeAgents() {
    assumeTrue(
        Stream.of("ocf:pacemaker:Dummy", "fence_ipmilan").allMatch(AgentCatalog.ofHost()::has),
        "skipped: pacemaker-resource-agents or fence-agents is not installed");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "resource create new ocf:pacemaker:Dummy passwd",
        "resource update old passwd",
        // No node runs, so nothing calls this device.
        "fence device create ipmi fence_ipmilan ip=localhost username=a pcmk_host_list=node1 password"
      })
  void aCommandStoresAPasswordBesideAnObserverOnlyAsAFileOrByForce(String command) {
    assumeAgents();
    done(grant("observer"));
    done("resource create old ocf:pacemaker:Dummy");

    assertRefused(command + "=" + PASSWORD, "passw");
    done(command + "@file=/etc/pacekeeper/password");
    assertThat(readByAnna()).doesNotContain(PASSWORD);

    String another = command.replace(" new ", " other ").replace(" ipmi ", " other ");
    assertThat(done(another + "=" + PASSWORD + " --force")).contains("Warning: anna can read");
    assertThat(readByAnna()).contains(PASSWORD);
  }

  @Test
  void aPasswordIsWhateverPkHides() {
    assumeAgents();
    done(grant("operator"));

    assertRefused(
        "resource create db ocf:pacemaker:Dummy fake=redis://shop:hunter2@db", "fake of db");

    done("resource create db ocf:pacemaker:Dummy fake=redis://db:6379/0");
  }

  @Test
  void anImportIsRefusedToo() throws IOException {
    assumeAgents();
    done(grant("observer"));
    Path cib =
        Files.writeString(
            folder.resolve("cib.xml"),
            """
            <cib validate-with='pacemaker-3.9' epoch='1' num_updates='0' admin_epoch='0'>
            <configuration><crm_config/><nodes/><resources>
            <primitive id='db' class='ocf' provider='pacemaker' type='Dummy'>
            <instance_attributes id='a'><nvpair id='b' name='passwd' value='hunter2'/></instance_attributes>
            </primitive></resources><constraints/></configuration><status/></cib>
            """);

    assertRefused("cluster import " + cib, "passwd of db");
    assertThat(readByAnna()).doesNotContain(PASSWORD);

    assertThat(done("cluster import --force " + cib)).contains("Warning: anna can read");
  }

  @ParameterizedTest
  @ValueSource(strings = {"observer", "operator"})
  void aRoleIsGrantedOnceThePasswordOfARunningResourceIsInAFile(String role) throws IOException {
    assumeAgents();
    try (HaNode node = node().hostAgents(true).join()) {
      done("resource create db ocf:pacemaker:Dummy passwd=hunter2 state=" + folder + "/state");
      await().atMost(TIMEOUT).until(() -> node.isActive("db"));

      assertRefused(grant(role), "passwd of db");
      assertThat(done("access list")).doesNotContain("anna");

      done("resource update db passwd@file=" + Files.writeString(folder.resolve("pw"), PASSWORD));
      done(grant(role));
      assertThat(readByAnna()).doesNotContain(PASSWORD);
    }
  }

  @Test
  void anAdminMayReadPasswordsAndVerifyAgrees() {
    done("resource create db ocf:shop:Db password=hunter2 --force");

    done(grant("admin"));

    assertThat(pk("verify").out()).contains("agent-passwords (password of db): only admins");
  }

  @Test
  void whatWasForcedHindersNoOtherChange() {
    assumeAgents();
    done("resource create db ocf:pacemaker:Dummy passwd=hunter2");
    assertThat(done(grant("observer") + " --force")).contains("Warning: anna can read");

    done("resource update db fake=other");
    done(grant("operator"));

    assertRefused("resource update db passwd=changed", "passwd of db");
  }

  @Test
  void aPasswordFromCodeNeverReachesTheStoreButItsFileDoes() {
    done(grant("observer"));
    AgentDefinition agent = new AgentDefinition("ocf:shop:Db").with("password", PASSWORD);
    Resource db = Resource.of("db", agent).build();
    FencingDeviceDefinition ipmi =
        FencingDeviceDefinition.builder("ipmi")
            .hosts("node2")
            .build()
            .withAgent(new AgentDefinition("fence_ipmilan").with("password", PASSWORD));

    try (HaNode node = node().join()) {
      assertThat(
              List.<ThrowingCallable>of(
                  () -> node().resource(db),
                  () -> node.add(db),
                  () -> node().fencingDevice(ipmi, _ -> FencingResult.failed("unused"))))
          .allSatisfy(declaration ->
              assertThatIllegalArgumentException()
                  .isThrownBy(declaration)
                  .withMessageContaining("secretFile(\"password\", path)")
                  .withMessageNotContaining(PASSWORD));

      node.add(Resource.of("db", agent.with("password@file", "/etc/pacekeeper/db")).build());

      await().atMost(TIMEOUT).until(() -> readByAnna().contains("/etc/pacekeeper/db"));
      assertThat(readByAnna()).doesNotContain(PASSWORD);
    }
  }

  @Test
  void aNodeJoinsAClusterWhoseStoreAlreadyHasAPassword() {
    done("resource create db ocf:shop:Db password=hunter2 --force");
    done(grant("observer") + " --force");

    try (HaNode _ = node().hostAgents(true).join()) {
      assertThat(readByAnna()).contains(PASSWORD);
      assertVerifyObjects("verify");
      assertVerifyObjects("verify --credentials-file " + anna);
    }
  }

  @Test
  void aRestoreBesideAnObserverSucceedsAndVerifyObjects() {
    Path backup = folder.resolve("backup");
    done("resource create db ocf:shop:Db password=hunter2 --force");
    done("cluster backup " + backup);
    try (HaNode waiting = node().chroot("/new").awaitSetup(true).start()) {
      await().atMost(TIMEOUT).until(() -> pk(grant("observer") + " --chroot /new").status() == 0);
    }

    done("cluster restore --chroot /new " + backup);

    assertVerifyObjects("verify --chroot /new");
  }

  private void assertVerifyObjects(String line) {
    String report = pk(line).out();
    assertThat(report.substring(0, report.indexOf("Not checked")))
        .contains("agent-passwords (password of db)", "NAME@file=PATH")
        .doesNotContain(PASSWORD);
  }
}
