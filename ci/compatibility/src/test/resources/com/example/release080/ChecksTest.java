package com.example.release080;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import io.pacekeeper.testkit.junit.HaCluster;
import io.pacekeeper.testkit.junit.TestCluster;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Services that are written as lambdas have a check, and need no monitor in their builder. */
@HaCluster(nodes = 2)
class ChecksTest {
  private final AtomicInteger starts = new AtomicInteger();

  private record Ledger(boolean works) implements AutoCloseable {
    @Override
    public void close() {
      // There is nothing to close.
    }
  }

  @Test
  void aServiceMovesAtItsThirdFailedCheck(TestCluster cluster) {
    Resource.TypedOpener<Ledger> worksAtItsFourthStart =
        activation -> new Ledger(starts.incrementAndGet() > 3);
    Resource ledger =
        Resource.whileOpen("ledger", worksAtItsFourthStart, Ledger::works)
            .prefers("node1", 100)
            .build();
    cluster.start(node -> node.resource(ledger));

    cluster.await(() -> starts.get() == 4);

    assertThat(cluster.awaitActive("ledger")).isEqualTo("node2");
    cluster.assertAtMostOneActive();
  }

  @Test
  void aBodyThatFailsItsCheckIsRunAgain(TestCluster cluster) {
    AtomicBoolean stuck = new AtomicBoolean();
    AtomicInteger runs = new AtomicInteger();
    Resource.Body relay =
        activation -> {
          runs.incrementAndGet();
          activation.timer().pause(Duration.ofDays(1));
        };
    Resource checked =
        Resource.whileRunning("relay", relay, activation -> !stuck.getAndSet(false)).build();
    cluster.start(node -> node.resource(checked));
    cluster.await(() -> runs.get() == 1);

    stuck.set(true);

    cluster.await(() -> runs.get() == 2);
    cluster.assertAtMostOneActive();
  }
}
