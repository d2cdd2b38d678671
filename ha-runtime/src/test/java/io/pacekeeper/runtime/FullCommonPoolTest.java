package io.pacekeeper.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The application's own tasks occupy every thread of the common pool. */
@Isolated("fills the common pool")
class FullCommonPoolTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  @AutoClose private final FakeStore store = new FakeStore();
  private final Semaphore end = new Semaphore(0);

  /** The pool may have more threads than its parallelism. */
  private final int tasks = ForkJoinPool.getCommonPoolParallelism() + 64;

  @BeforeEach
  void fillThePool() {
    for (int i = 0; i < tasks; i++) {
      ForkJoinPool.commonPool().execute(end::acquireUninterruptibly);
    }
    await().until(() -> end.getQueueLength() >= ForkJoinPool.getCommonPoolParallelism());
  }

  @AfterEach
  void emptyThePool() {
    end.release(tasks);
  }

  @Test
  void theApplicationStillHearsThatItsNodeHasLeftAndIsClosed() throws Exception {
    CompletableFuture<Void> closed;
    try (HaNode node =
        FakeNodeBuilder.on(store::layer)
            .node("node1")
            .resource(Resource.whileOpen("ledger", _ -> () -> {}).build())
            .join()) {
      closed = node.whenClosed().toCompletableFuture();
      assertThat(node.awaitActive("ledger", TIMEOUT)).isTrue();

      assertThat(node.leave()).succeedsWithin(TIMEOUT);
    }

    assertThat(closed).succeedsWithin(TIMEOUT);
  }
}
