package io.pacekeeper.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.FencingTarget;
import io.pacekeeper.api.fencing.FencingTopology;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FencingBuilderTest {
  private static final FencingDeviceDefinition IPMI =
      FencingDeviceDefinition.builder("ipmi").hosts("node2").build();
  private static final FencingDevice DEVICE = target -> FencingResult.succeeded();

  private static FakeNodeBuilder builder(FakeStore store) {
    return FakeNodeBuilder.on(store::layer).cluster("fenced").node("node1");
  }

  @Test
  void theDevicesOfANodeAreDeclaredToTheCluster() {
    FencingTopology topology = FencingTopology.forNode("node2").level("ipmi");
    try (FakeStore store = new FakeStore();
        HaNode node = builder(store).fencingDevice(IPMI, DEVICE).fencingTopology(topology).join()) {
      assertThat(node.name()).isEqualTo("node1");
      await()
          .ignoreExceptions()
          .untilAsserted(() -> {
            ConfigDocument config = store.get(DocumentKey.CONFIG).as(ConfigDocument.class);
            assertThat(config).isNotNull();
            assertThat(config.applications().get("default").fencing().devices())
                .containsExactly(java.util.Map.entry("ipmi", IPMI));
            assertThat(config.applications().get("default").fencing().topologies())
                .isEqualTo(List.of(topology));
          });
    }
  }

  @Test
  void aDeviceThatAlwaysSwitchesTheSameHostIsRefusedForOtherNodes() {
    FencingDevice board =
        new FencingDevice() {
          @Override
          public FencingResult off(FencingTarget target) {
            return FencingResult.succeeded();
          }

          @Override
          public Optional<String> fixedHost() {
            return Optional.of("192.0.2.1");
          }
        };
    try (FakeStore store = new FakeStore()) {
      for (FencingDeviceDefinition.Builder wrong :
          List.of(
              ipmi(),
              ipmi().hosts("node1", "node2"),
              ipmi().host("node1", "192.0.2.1").hosts("node2"))) {
        assertThatThrownBy(() -> builder(store).fencingDevice(wrong.build(), board))
            .hasMessageStartingWith(
                "ipmi always switches the same host: name that one node with hosts(NODE)");
      }
      assertThatThrownBy(
              () -> builder(store).fencingDevice(ipmi().host("node2", "192.0.2.2").build(), board))
          .hasMessageStartingWith("ipmi always switches 192.0.2.1, but node2 is at 192.0.2.2");
      for (FencingDeviceDefinition.Builder right :
          List.of(
              ipmi().hosts("node1"),
              ipmi().host("node1", "1"),
              ipmi().host("node1", "192.0.2.1").host("node2", "192.0.2.1"))) {
        assertThatNoException()
            .isThrownBy(() -> builder(store).fencingDevice(right.build(), board));
      }
    }
  }

  @Test
  void aDeviceThatCannotBeCheckedDoesNotKeepTheNodeFromJoining() {
    FencingDevice silent =
        new FencingDevice() {
          @Override
          public FencingResult off(FencingTarget target) {
            return FencingResult.succeeded();
          }

          @Override
          public Optional<String> fixedHost() {
            throw new IllegalArgumentException("the agent does not answer");
          }
        };
    try (FakeStore store = new FakeStore();
        HaNode node = builder(store).fencingDevice(IPMI, silent).join()) {
      assertThat(node.name()).isEqualTo("node1");
    }
  }

  private static FencingDeviceDefinition.Builder ipmi() {
    return FencingDeviceDefinition.builder("ipmi");
  }

  @Test
  void mistakesAreRefusedWhenTheNodeIsBuilt() {
    try (FakeStore store = new FakeStore()) {
      FakeNodeBuilder builder = builder(store).fencingDevice(IPMI, DEVICE);
      assertThatThrownBy(() -> builder.fencingDevice(IPMI, DEVICE))
          .hasMessage("two fencing devices have the id ipmi: give one of them another");
      assertThatThrownBy(() -> builder.fencingTopology(FencingTopology.forNode("node2")))
          .hasMessage("the fencing topology of node2 has no level: add one");
      assertThatThrownBy(() -> builder.fencingThreads(0))
          .hasMessage("fencingThreads must be 1 or more, but it is 0");
    }
  }
}
