package io.pacekeeper.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class InterruptedAdminTest {
  /** Has not connected yet. */
  private static final class ConnectingLayer implements ClusterLayer {
    @Override
    public void start(Consumer<? super Input.FromLayer> mailbox) {}

    @Override
    public void execute(Effect.ToLayer effect) {}

    @Override
    public void close() {}
  }

  @Test
  void anInterruptedCallDoesNotBlameTheStoreAndKeepsTheInterrupt() {
    try (HaNode node = FakeNodeBuilder.on(ConnectingLayer::new).node("node1").start()) {
      Thread.currentThread().interrupt();

      Throwable thrown = catchThrowable(() -> node.admin().standby("node1").apply());

      assertThat(Thread.interrupted()).isTrue();
      assertThat(thrown).hasMessage("interrupted while waiting for the cluster's store");
    }
  }
}
