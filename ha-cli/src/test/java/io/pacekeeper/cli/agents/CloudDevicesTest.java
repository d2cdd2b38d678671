package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.ImmutableList;
import io.pacekeeper.agents.host.AgentCatalog;
import io.pacekeeper.cli.PkCall;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The settings that the vendors of clouds advise. The node runs no stored device, so the agents are
 * asked only for their metadata, and reach no cloud.
 */
class CloudDevicesTest {
  enum Advised {
    AWS(
        "fence_aws",
        "region=eu-west-1 pcmk_host_map=HOST:i-1 skip_os_shutdown=true pcmk_delay_max=10 pcmk_reboot_timeout=600 pcmk_reboot_retries=4",
        List.of(
            "start interval=0 timeout=600",
            "stop interval=0 timeout=180",
            "monitor interval=300 timeout=60"),
        List.of(
            "hosts=HOST:i-1",
            "timeout=10min",
            "attempts=4",
            "delay-max=10s",
            "monitor-interval=5min"),
        List.of("op.monitor.timeout of cloud is left out", "start", "stop")),
    OLDER_AWS(
        "fence_aws",
        "region=eu-west-1 pcmk_host_map=HOST:i-1 power_timeout=240 pcmk_reboot_timeout=300 pcmk_reboot_retries=2 pcmk_reboot_action=reboot",
        List.of("start timeout=180", "monitor interval=180 timeout=60"),
        List.of("hosts=HOST:i-1", "timeout=5min", "monitor-interval=3min"),
        List.of("power_timeout of cloud has no effect")),
    AZURE(
        "fence_azure_arm",
        "msi=true resourceGroup=shop subscriptionId=1 pcmk_host_map=HOST:vm1 power_timeout=240 pcmk_reboot_timeout=900 pcmk_monitor_timeout=120 pcmk_monitor_retries=4 pcmk_action_limit=3 pcmk_delay_max=15",
        List.of("monitor interval=3600"),
        List.of(
            "hosts=HOST:vm1",
            "timeout=15min",
            "attempts=2",
            "action-limit=3",
            "monitor-interval=1h"),
        List.of(
            "pcmk_monitor_timeout of cloud is left out: a check may take",
            "pcmk_monitor_retries of cloud is left out: after a failed check")),
    GOOGLE(
        "fence_gce",
        "port=HOST zone=europe-west1-b project=shop pcmk_reboot_timeout=300 pcmk_monitor_retries=4 pcmk_delay_max=30",
        List.of("monitor interval=300s timeout=120s", "start interval=0 timeout=60s"),
        List.of("hosts=HOST", "timeout=5min", "delay-max=30s", "monitor-interval=5min"),
        List.of("pcmk_monitor_retries of cloud is left out"));

    private final String agent;
    private final String settings;
    private final ImmutableList<String> operations;
    private final ImmutableList<String> stored;
    private final ImmutableList<String> notes;

    Advised(
        String agent,
        String settings,
        List<String> operations,
        List<String> stored,
        List<String> notes) {
      this.agent = agent;
      this.settings = settings;
      this.operations = ImmutableList.copyOf(operations);
      this.stored = ImmutableList.copyOf(stored);
      this.notes = ImmutableList.copyOf(notes);
    }
  }

  @AutoClose private final DeviceCluster cluster = new DeviceCluster();
  @TempDir Path folder;

  @BeforeEach
  void join() {
    assumeTrue(
        Stream.of(Advised.values()).allMatch(one -> AgentCatalog.ofHost().has(one.agent)),
        "skipped: fence-agents is not installed");
    cluster.join(folder, node -> node);
  }

  @ParameterizedTest
  @EnumSource
  void theLineOfAVendorCreatesTheDevice(Advised line) {
    String out =
        cluster.done(
            "stonith create cloud %s %s op %s"
                .formatted(
                    line.agent,
                    line.settings.replace("HOST", "node1"),
                    String.join(" op ", line.operations)));

    assertThat(out).contains(line.notes);
    assertStored(line, "node1");
  }

  @ParameterizedTest
  @EnumSource
  void theDeviceOfAVendorIsImported(Advised line) throws IOException {
    String parameters =
        Stream.of(line.settings.replace("HOST", "host1").split(" "))
            .map(pair -> pair.replaceFirst("(.*?)=(.*)", "<nvpair id='$1' name='$1' value='$2'/>"))
            .collect(Collectors.joining());
    String operations =
        line.operations.stream()
            .map(one -> one.replaceAll("=(\\S+)", "='$1'"))
            .map(one -> one.replaceFirst("(\\w+) (.*)", "<op id='$1' name='$1' $2/>"))
            .collect(Collectors.joining());
    Path cib =
        DeviceCluster.cib(
            folder,
            "<primitive id='cloud' class='stonith' type='%s'><instance_attributes id='i'>%s</instance_attributes><operations>%s</operations></primitive>"
                .formatted(line.agent, parameters, operations),
            "<rsc_location id='l' rsc='cloud' node='host1' score='-INFINITY'/>");

    String out = cluster.done("cluster import " + cib);

    assertThat(out).contains("What is not supported: nothing").contains(line.notes);
    assertStored(line, "host1");
  }

  @Test
  void aParameterOfANewerAwsAgentIsKeptOrNamed() {
    boolean known = AgentCatalog.ofHost().metadata("fence_aws").takes("skip_os_shutdown");

    String out = cluster.done("stonith create cloud fence_aws skip_os_shutdown=true");

    assertThat(out.contains("skip_os_shutdown of cloud is left out")).isEqualTo(!known);
    assertThat(cluster.done("stonith config").contains("skip_os_shutdown")).isEqualTo(known);
  }

  @Test
  void aFailureTimeoutIsNamed() {
    assertThat(
            cluster.done(
                "stonith create cloud fence_azure_arm meta failure-timeout=120s op monitor interval=3600"))
        .contains("failure-timeout of cloud is left out: a device has no failcount");
  }

  @Test
  void thePowerTimeoutCountsWhenItsNoteIsFollowed() {
    assertThat(
            cluster.done("stonith create cloud fence_aws power_timeout=240 disable_timeout=false"))
        .doesNotContain("Warning");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          fence_gce port=elsewhere | name that one node with pcmk_host_list
          fence_gce port=node1 pcmk_host_list=node2,node3 | always switches the same host
          fence_gce pcmk_monitor_timeout=soon | invalid pcmk_monitor_timeout 'soon'
          fence_gce pcmk_monitor_retries=often | invalid pcmk_monitor_retries 'often'
          fence_gce op monitor on-fail=fence | op.monitor.on-fail is not supported
          fence_gce monitor-interval=1m op monitor interval=2m | given twice
          fence_gce clone | do not clone it
          fence_gce skip_os_shutdown=true | has no parameter skip_os_shutdown
          """)
  void anotherLineIsRefused(String line, String reason) {
    PkCall call = cluster.pk("stonith create cloud " + line);

    assertThat(call.err()).contains(reason).hasLineCount(1);
    assertThat(cluster.done("stonith config")).doesNotContain("cloud");
  }

  private void assertStored(Advised line, String host) {
    assertThat(cluster.done("stonith config").lines().map(String::strip))
        .containsAll(line.stored.stream().map(one -> one.replace("HOST", host)).toList());
  }
}
