package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.engine.TinyCluster.Node;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.fencing.FencingCall;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node with a lease of eight seconds is cut off from the store, but not for long. */
class ShortCutOffTest {
  private static final Duration SHORT = Duration.ofSeconds(4);

  private final TinyCluster cluster = new TinyCluster();
  private final ResourceDefinition ledger = ResourceDefinition.ofDefaults("ledger");
  private final Node dc = cluster.join("n1");
  private final Node holder = cluster.join("n2", ledger);

  @BeforeEach
  void anotherNodeCouldTakeOver() {
    cluster.pass(Duration.ofSeconds(3));
    cluster.join("n3", ledger);
    cluster.pass(Duration.ofSeconds(1));
    assertThat(cluster.term().node()).isEqualTo(dc.name);
    assertThat(cluster.home("ledger")).isSameAs(holder);
  }

  @ParameterizedTest(name = "a device: {0}, the session ends: {1}")
  @CsvSource({"false, false", "false, true", "true, false"})
  void nothingStopsOrMoves(boolean device, boolean sessionEnds) {
    if (device) {
      declareDevice();
    }
    Map<String, Long> tokens = Map.copyOf(holder.active);

    holder.disconnect();
    if (sessionEnds) {
      holder.expireSession();
    }
    cluster.pass(SHORT);
    assertThat(dc.fences).isEmpty();
    if (sessionEnds) {
      holder.beginSession();
    } else {
      holder.connect();
    }
    cluster.pass(Duration.ofSeconds(30));

    assertThat(holder.active).isEqualTo(tokens);
  }

  @Test
  void ifItsSessionEndsADeviceIsCalledAndTheSuccessorWaitsForTheAnswer() {
    declareDevice();

    holder.disconnect();
    holder.expireSession();
    cluster.pass(SHORT);

    assertThat(dc.fences).extracting(FencingCall::node).containsExactly(holder.name);
    assertThat(holder.active).containsOnlyKeys("ledger");
    assertThat(cluster.node("n3").active).isEmpty();

    holder.kill();
    dc.tell(new Input.Fenced(dc.fences.remove(0), FencingResult.succeeded()));
    cluster.settle();
    assertThat(cluster.node("n3").active).containsOnlyKeys("ledger");
  }

  private void declareDevice() {
    ConfigDocument config = cluster.read(DocumentKey.CONFIG, ConfigDocument.class);
    FencingDefinition fencing =
        FencingDefinition.of(List.of(FencingDeviceDefinition.builder("ipmi").build()), List.of());
    TreeMap<String, ConfigDocument.Application> all = new TreeMap<>(config.applications());
    all.put(
        ConfigDocument.ADMINISTRATOR, new ConfigDocument.Application(1, new TreeMap<>(), fencing));
    cluster.write(
        DocumentKey.CONFIG,
        new ConfigDocument(config.options(), all, config.overrides(), config.change()));
    cluster.settle();
  }
}
