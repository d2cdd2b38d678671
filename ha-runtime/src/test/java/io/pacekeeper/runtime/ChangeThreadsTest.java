package io.pacekeeper.runtime;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.admin.Change;
import io.pacekeeper.runtime.admin.Administration;
import io.pacekeeper.runtime.admin.StoreConnection;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class ChangeThreadsTest {
  private static final class Broken implements Administration.Connections {
    boolean hasThreads;

    @Override
    public <T> T use(Function<StoreConnection, T> work) {
      throw new OutOfMemoryError("no heap");
    }

    @Override
    public void fork(Consumer<Administration.Connections> work) {
      if (!hasThreads) {
        throw new OutOfMemoryError("no thread");
      }
      Administration.Connections.super.fork(work);
    }
  }

  @Test
  void aChangeWhoseThreadIsMissingOrDiesFailsAndFreesItsPlace() {
    Broken connections = new Broken();
    Change change = new Administration(connections, "shop", "ann", null).restart("ledger");

    for (int i = 0; i < 100; i++) {
      connections.hasThreads = i % 2 == 0;
      assertThatThrownBy(() -> change.applyAsync().toCompletableFuture().get(1, TimeUnit.MINUTES))
          .hasMessageContaining(connections.hasThreads ? "no heap" : "cannot start a thread");
    }
  }
}
