package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.cli.MemoryProvider;
import io.pacekeeper.cli.PkCall;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.store.NodeConnection;
import io.pacekeeper.store.StoreSettings;
import io.pacekeeper.testkit.InMemoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;

/** A cluster in memory. Its node runs no stored device, unless a test sets hostAgents. */
final class DeviceCluster implements AutoCloseable {
  private static final Duration SESSION = Duration.ofSeconds(30);

  private final String address = "memory://" + UUID.randomUUID();
  private final List<HaNode> nodes = new ArrayList<>();

  DeviceCluster() {
    MemoryProvider.STORES.put(address, InMemoryStore.create(SESSION));
  }

  /** Starts the node {@code node1}. */
  void join(Path folder, UnaryOperator<NodeBuilder<?>> setup) {
    StoreSettings settings = new StoreSettings(address, null, null, null, null, Map.of());
    NodeBuilder<?> node = new NodeConnection(settings, SESSION, folder).newBuilder();
    nodes.add(setup.apply(node.node("node1").startupDelay(Duration.ZERO)).join());
  }

  PkCall pk(String line) {
    return PkCall.pk(Map.of("PACEKEEPER_ZOOKEEPER", address), line.split(" +"));
  }

  /** Runs a command that must succeed, and returns its output. */
  String done(String line) {
    PkCall call = pk(line);
    assertThat(call.status()).as("%s: %s%s", line, call.out(), call.err()).isZero();
    return call.out();
  }

  /** Writes a CIB with the nodes {@code host1} and {@code host2}. */
  static Path cib(Path folder, String resources, String constraints) throws IOException {
    return Files.writeString(
        folder.resolve("cib.xml"),
        """
        <cib validate-with='pacemaker-3.9' epoch='1' num_updates='0' admin_epoch='0'><configuration>
        <crm_config/><nodes><node id='1' uname='host1'/><node id='2' uname='host2'/></nodes>
        <resources>%s</resources><constraints>%s</constraints></configuration><status/></cib>
        """
            .formatted(resources, constraints));
  }

  @Override
  public void close() {
    nodes.forEach(HaNode::close);
    MemoryProvider.STORES.remove(address).close();
  }
}
