package io.pacekeeper.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.HaNode;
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
