package io.pacekeeper.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.AlertScript;
import io.pacekeeper.api.ExternalAgent;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.fencing.CommandFencingDevice;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.runtime.companion.LaunchMechanism;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(value = OS.LINUX, disabledReason = "only Linux gets this warning")
class ProgramWarningTest {
  @Test
  void aNodeThatStartsProgramsIsWarnedOfUpdatesOfTheJdkUntilItForks(@TempDir Path folder)
      throws Exception {
    String remedy =
        ", but this JVM cannot start programs after an update of its JDK: start it with"
            + " -Djdk.lang.Process.launchMechanism=FORK, or stop it before each update";

    assertThat(ChildJvm.run(folder, Nodes.class).output().lines())
        .filteredOn(line -> line.contains("update"))
        .map(line -> line.substring(line.indexOf("node=")))
        .containsExactly(
            "node=alerting runs alert programs" + remedy,
            "node=fencing runs fencing commands" + remedy,
            "node=declaring runs agents" + remedy,
            "node=adding runs agents" + remedy);
  }

  /** In a JVM of its own, because the launch mechanism is a system property. */
  static final class Nodes {
    private Nodes() {}

    public static void main(String[] args) {
      FencingDeviceDefinition power =
          FencingDeviceDefinition.builder("power").hosts("node2").build();
      AlertScript alert = AlertScript.of("/bin/true");
      try (FakeStore store = new FakeStore()) {
        node(store, "plain").fencingDevice(power, target -> FencingResult.succeeded()).build();
        node(store, "alerting").alert(alert).build();
        node(store, "fencing")
            .fencingDevice(power, CommandFencingDevice.command("/bin/true").build())
            .build();
        node(store, "declaring").resource(external("db")).resource(external("web")).build();
        node(store, "adding").build().add(external("db"));
        LaunchMechanism.preferFork();
        node(store, "forking").alert(alert).build();
      }
    }

    private static Resource external(String id) {
      return Resource.of(id, new Dummy("ocf:heartbeat:Dummy", new TreeMap<>())).build();
    }

    private record Dummy(String name, SortedMap<String, String> parameters)
        implements ExternalAgent {}

    private static FakeNodeBuilder node(FakeStore store, String name) {
      return FakeNodeBuilder.on(store::layer).node(name);
    }
  }
}
