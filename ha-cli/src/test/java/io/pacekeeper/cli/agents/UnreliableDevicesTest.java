package io.pacekeeper.cli.agents;

import static io.pacekeeper.cli.advice.Advice.advised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.agents.FenceAgent;
import io.pacekeeper.agents.host.AgentCatalog;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.fencing.CommandFencingDevice;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.internal.UnreliableAgents;
import io.pacekeeper.cli.PkCall;
import io.pacekeeper.runtime.NodeBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Agents that report success without switching anything. No device here has a monitor or is called,
 * so the agents are asked only for their metadata.
 */
class UnreliableDevicesTest {
  private static final String WARNING =
      "the fencing device pill can let a resource run twice (fence_sbd can report success while the host runs on";
  private static final FencingDeviceDefinition PILL =
      FencingDeviceDefinition.builder("pill").monitorInterval(Duration.ZERO).build();

  @AutoClose private final DeviceCluster cluster = new DeviceCluster();
  private final List<String> warnings = new CopyOnWriteArrayList<>();
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "fence_sbd, the daemon of SBD",
    "fence_crosslink, answers no ping",
    "fence_evacuate, OpenStack",
    "fence_rcd_serial, without a cable"
  })
  void suchADeviceIsCreatedOnlyByForce(String agent, String reason) {
    cluster.join(folder, node -> node);
    String create = "fence device create pill " + agent + " pcmk_host_list=node1";

    PkCall refused = cluster.pk(create);

    assertThat(refused.status()).isEqualTo(1);
    assertThat(refused.err()).contains(agent, reason, "--force").hasLineCount(1);
    assertThat(cluster.done("resource config")).doesNotContain("pill");
    assertThat(cluster.done(create + " --force")).contains("Warning: ", reason);
    assertThat(cluster.done("resource config")).contains(agent);
  }

  @Test
  void anAgentThatOnlyCutsTheNetworkIsWarnedOfButNotRefused() {
    cluster.join(folder, node -> node);
    String create = "fence device create pill fence_aws_vpc_net pcmk_host_list=node1";

    // Few hosts have this agent, and its absence is another reason to ask for --force.
    assertThat(UnreliableAgents.refusal("fence_aws_vpc_net")).isEmpty();
    assertThat(cluster.done(create + " --force")).contains("Warning: ", "security groups");
  }

  @Test
  void theImportRefusesSbdWhoseDaemonEndsWithTheOldCluster() throws IOException {
    cluster.join(folder, node -> node);

    PkCall refused = cluster.pk("cluster import " + cibWithSbd());

    assertThat(refused.out())
        .contains("agent of pill: fence_sbd can report success", "ends with Corosync");
    assertThat(refused.err()).contains("nothing was imported");
    assertThat(cluster.done("resource config")).doesNotContain("pill");
  }

  @Test
  void aForcedImportSaysHowToGetRidOfTheDevice() throws IOException {
    cluster.join(folder, node -> node);

    String imported = cluster.done("cluster import --force " + cibWithSbd());

    assertThat(imported).contains("Warning: " + WARNING);
    assertThat(cluster.pk("verify --json").out()).contains(WARNING);
    cluster.done(String.join(" ", advised("pk fence device delete", imported)));
    assertThat(cluster.pk("verify --json").out()).doesNotContain(WARNING);
  }

  @Test
  void aStoredDeviceStaysUsableWithWarnings() {
    cluster.join(folder, node -> listened(node).hostAgents(true).agentFolder(folder));
    cluster.done("fence device create pill fence_sbd devices=disk monitor-interval=0 --force");

    assertUsableWithWarnings();
  }

  @Test
  void aRegisteredAgentStaysUsableWithWarnings() {
    assumeTrue(AgentCatalog.ofHost().has("fence_sbd"), "skipped: fence-agents is not installed");
    FenceAgent sbd = FenceAgent.of("fence_sbd").parameter("devices", "disk");
    cluster.join(folder, node -> listened(node).fencingDevice(PILL, sbd));

    assertUsableWithWarnings();
  }

  @Test
  void aRegisteredCommandStaysUsableWithWarnings() {
    CommandFencingDevice sbd =
        CommandFencingDevice.command(folder.resolve("fence_sbd").toString()).build();
    cluster.join(folder, node -> listened(node).fencingDevice(PILL, sbd));

    assertUsableWithWarnings();
  }

  @Test
  void anotherDeviceGetsNoWarning() {
    CommandFencingDevice own =
        CommandFencingDevice.command(folder.resolve("fence_sbd/switch").toString()).build();
    cluster.join(folder, node -> listened(node).fencingDevice(PILL, own));

    assertThat(findingsOnceTheNodeHasTheDevice()).doesNotContain("run twice");
    assertThat(warnings).noneMatch(warning -> warning.contains("run twice"));
  }

  private void assertUsableWithWarnings() {
    assertThat(findingsOnceTheNodeHasTheDevice())
        .containsOnlyOnce(WARNING)
        .contains("a device is declared for its host");
    await().untilAsserted(() -> assertThat(warnings.toString()).containsOnlyOnce(WARNING));
  }

  private String findingsOnceTheNodeHasTheDevice() {
    return await()
        .until(() -> cluster.pk("verify --json").out(), all -> all.contains("has the device pill"));
  }

  private NodeBuilder<?> listened(NodeBuilder<?> node) {
    return node.listener(event -> {
      if (event instanceof ClusterEvent.Warned warned) {
        warnings.add(warned.warning());
      }
    });
  }

  private Path cibWithSbd() throws IOException {
    return DeviceCluster.cib(
        folder,
        """
        <primitive id='pill' class='stonith' type='fence_sbd'><instance_attributes id='i'>
          <nvpair id='d' name='devices' value='disk'/>
          <nvpair id='h' name='pcmk_host_list' value='host1 host2'/>
        </instance_attributes></primitive>
        """,
        "");
  }
}
