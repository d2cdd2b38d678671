package io.pacekeeper.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("changes a system property")
class WarmupThreadTest {
  private static final String PROPERTY = "pacekeeper.warmup";

  private final String before = System.getProperty(PROPERTY, "true");

  @AfterEach
  void restore() {
    System.setProperty(PROPERTY, before);
  }

  @Test
  void itIsOnUnlessTheSystemPropertyTurnsItOff() {
    System.clearProperty(PROPERTY);
    assertThat(WarmupThread.isOnByDefault()).isTrue();

    System.setProperty(PROPERTY, "false");
    assertThat(WarmupThread.isOnByDefault()).isFalse();
  }

  @Test
  void fewServicesGetOneRoundAndManyServicesOrShardsGetAll() {
    ResourceDefinition service =
        Resource.whileOpen("ledger", activation -> () -> {}).build().definition();
    ResourceDefinition shards =
        Resource.whileOpen("import", activation -> () -> {}).shards(1000).build().definition();

    assertThat(WarmupThread.rounds(Collections.nCopies(7, service))).isEqualTo(1);
    assertThat(WarmupThread.rounds(Collections.nCopies(8, service))).isEqualTo(2);
    assertThat(WarmupThread.rounds(Collections.nCopies(100, service))).isEqualTo(15);
    assertThat(WarmupThread.rounds(List.of(shards))).isEqualTo(15);
    assertThat(WarmupThread.rounds(List.of())).isEqualTo(15);
  }

  @Test
  void theSystemPropertyHasSpringsSpellings() {
    for (String value : List.of("TRUE", "on", "yes", "1", "", "False ", "OFF", "no", "0")) {
      System.setProperty(PROPERTY, value);

      assertThat(WarmupThread.isOnByDefault()).as(value).isEqualTo(value.matches("TRUE|on|yes|1|"));
    }
  }

  @Test
  void anyOtherValueIsRefused() {
    System.setProperty(PROPERTY, "never");

    assertThatThrownBy(WarmupThread::isOnByDefault)
        .hasMessage("the system property pacekeeper.warmup must be true or false, not 'never'");
  }

  @Test
  void theSystemPropertyIsNotReadIfTheBuilderHasChosen() {
    System.setProperty(PROPERTY, "never");

    try (FakeStore store = new FakeStore();
        HaNode node = FakeNodeBuilder.on(store::layer).node("node1").warmup(false).join()) {
      assertThat(node.name()).isEqualTo("node1");
    }
  }
}
