package io.pacekeeper.agents.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.agents.FenceAgent;
import io.pacekeeper.agents.OcfAgent;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.FencingTarget;
import io.pacekeeper.api.fencing.PowerState;
import io.pacekeeper.core.controller.AgentResult.Found;
import io.pacekeeper.core.controller.Callback;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The agents of the distribution, unchanged. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "agents need Linux")
class InstalledAgentsTest {
  private static final AgentCatalog CATALOG = AgentCatalog.ofHost();
  private static final FencingTarget TARGET =
      new FencingTarget("node2", "192.0.2.7", Duration.ofSeconds(30));

  @TempDir Path folder;

  @BeforeAll
  static void installed() {
    assumeTrue(
        Stream.of("ocf:pacemaker:Stateful", "ocf:heartbeat:IPaddr2", "fence_dummy")
            .allMatch(CATALOG::has),
        "skipped: resource-agents, pacemaker-resource-agents or fence-agents is not installed");
  }

  @Tag("thorough")
  @Test
  void theMetadataOfAllAreRead() throws Exception {
    assertThat(CATALOG.resourceAgentNames())
        .hasSizeGreaterThan(100)
        .allSatisfy(name -> assertThat(CATALOG.metadata(name).can("start")).isTrue());
    assertThat(CATALOG.fenceAgentNames())
        .allSatisfy(name -> assertThat(CATALOG.metadata(name).actions()).isNotEmpty());
    System.out.println(
        CATALOG.resourceAgentNames().size()
            + " resource agents, "
            + CATALOG.fenceAgentNames().size()
            + " fence agents");
  }

  @Test
  void aMisspeltOrMissingParameterIsRefusedByName() throws Exception {
    OcfAgent address = OcfAgent.of("ocf:heartbeat:IPaddr2");

    assertThatThrownBy(() -> address.parameter("netmask", "24"))
        .hasMessageContainingAll("no parameter netmask", "cidr_netmask");
    assertThatThrownBy(() -> Resource.of("address", address))
        .hasMessageContaining("needs the parameter ip");
  }

  @Test
  void aPasswordIsRefusedWithoutShowingItAndItsFileIsAccepted() {
    OcfAgent dummy = OcfAgent.of("ocf:pacemaker:Dummy");
    FenceAgent ipmi = FenceAgent.of("fence_ipmilan");
    Path file = folder.resolve("secret");

    assertThatThrownBy(() -> dummy.parameter("passwd", "hunter2"))
        .hasMessageContaining("secretFile(\"passwd\", path)")
        .hasMessageNotContaining("hunter2");
    assertThatThrownBy(() -> dummy.parameter("fake", "https://ann:hunter2@web/status"))
        .hasMessageContaining("secretFile(\"fake\", path)")
        .hasMessageNotContaining("hunter2");
    assertThatThrownBy(() -> ipmi.parameter("password", "hunter2"))
        .hasMessageContaining("secretFile(\"password\", path)");

    assertThat(dummy.secretFile("passwd", file).parameters()).containsOnlyKeys("passwd@file");
    assertThat(ipmi.secretFile("password", file)).asString().contains("password@file");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ocf:heartbeat:Stateful", "ocf:pacemaker:Stateful"})
  void statefulGoesThroughItsLife(String name) throws Exception {
    Resource.Builder store = Resource.of("store", OcfAgent.of(name)).promotable(clone -> {});
    try (ScriptedHost host = new ScriptedHost(folder, CATALOG)) {
      host.run(store, Operation.START);
      assertThat(host.score).hasValue(5);
      host.run(store, Operation.PROMOTE);
      assertThat(host.score).hasValue(10);
      host.run(store, Operation.MONITOR, null, Role.PROMOTED);
      host.run(store, Operation.DEMOTE);
      assertThat(host.run(store, new Callback.Probe())).isEqualTo(Found.STARTED);
      host.run(store, Operation.PROMOTE);
      host.run(store, Operation.STOP);
      assertThat(host.run(store, new Callback.Probe())).isEqualTo(Found.STOPPED);
    }
  }

  @Test
  void attributeIsTakenOverAfterARestart() throws Exception {
    Resource.Builder flag = Resource.of("flag", OcfAgent.of("ocf:pacemaker:attribute"));
    try (ScriptedHost host = new ScriptedHost(folder, CATALOG)) {
      host.run(flag, Operation.START);
    }
    try (ScriptedHost host = new ScriptedHost(folder, CATALOG)) {
      assertThat(host.run(flag, new Callback.Probe())).isEqualTo(Found.STARTED);
    }
  }

  @Tag("thorough")
  @Test
  void sysInfoReportsAFullDisk() throws Exception {
    OcfAgent agent =
        OcfAgent.of("ocf:pacemaker:SysInfo")
            .parameter("min_disk_free", "100000G")
            .parameter("pidfile", folder.resolve("pid").toString());
    try (ScriptedHost host = new ScriptedHost(folder, CATALOG)) {
      host.timeout = Duration.ofMinutes(2);
      host.run(Resource.of("info", agent), Operation.START);

      assertThat(host.store.attributes("node1")).containsEntry("#health_disk", "red");
      assertThat(host.attributes).isEmpty();
    }
  }

  @Tag("thorough")
  @Test
  void theAttributeOfPingOutlastsItsStopForTheDampeningTime() throws Exception {
    try (ScriptedHost host = new ScriptedHost(folder, CATALOG)) {
      Resource.Builder ping =
          Resource.of(
              "ping",
              OcfAgent.of("ocf:pacemaker:ping")
                  .parameter("host_list", "127.0.0.1")
                  .parameter("attempts", "1")
                  .parameter("dampen", "5s"));
      host.run(ping, Operation.START);
      host.run(ping, Operation.STOP);
      assertThat(host.store.attributes("node1")).containsKey("pingd");

      host.nanos.addAndGet(Duration.ofSeconds(5).toNanos());

      await().until(() -> host.store.attributes("node1").isEmpty());
    }
  }

  @Tag("thorough")
  @Test
  void fenceDummySwitches() throws Exception {
    FenceAgent device =
        FenceAgent.of("fence_dummy").parameter("status_file", folder.resolve("power").toString());

    assertThat(device.monitor(TARGET.timeout()).isSuccess()).isTrue();
    assertThat(device.reboot(TARGET).isSuccess()).isTrue();
    assertThat(device.status(TARGET)).isEqualTo(PowerState.ON);
    assertThat(device.off(TARGET).isSuccess()).isTrue();
    assertThat(device.status(TARGET)).isEqualTo(PowerState.OFF);
    assertThat(
            device
                .parameter("delay", "600")
                .off(new FencingTarget("node2", "2", Duration.ofSeconds(1)))
                .outcome())
        .isEqualTo(FencingResult.Outcome.UNKNOWN);
  }

  @Test
  void ipmiGetsTheAddressOfTheHost() throws Exception {
    try (ScriptedHost host = new ScriptedHost(folder)) {
      host.install(
          "fence_tool",
          "echo $* >>asked; case $* in *'power off'*) touch off;; esac; [ -e off ] && echo Chassis Power is off || echo Chassis Power is on");
      FenceAgent device =
          FenceAgent.of("fence_ipmilan")
              .parameter("ipmitool_path", folder.resolve("fence_tool").toString())
              .parameter("power_wait", "0");

      assertThat(device.monitorsEachHost()).isTrue();
      assertThat(device.monitor(TARGET)).isEqualTo(FencingResult.succeeded());
      assertThat(device.off(TARGET)).isEqualTo(FencingResult.succeeded());
      assertThat(host.lines("asked"))
          .allMatch(line -> line.contains("-H 192.0.2.7"))
          .anyMatch(line -> line.endsWith("power off"));
      assertThatThrownBy(() -> device.parameter("username", "a\naction=on"))
          .hasMessageContaining("line break");
    }
  }
}
