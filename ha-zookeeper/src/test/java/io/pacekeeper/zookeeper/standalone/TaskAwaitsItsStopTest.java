package io.pacekeeper.zookeeper.standalone;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** On a real node, a task of a service's timer waits for the stop of that service. */
@Tag("slow")
class TaskAwaitsItsStopTest {
  @ParameterizedTest
  @ValueSource(strings = {"leave", "close", "disable"})
  void theStopNeitherAwaitsNorInterruptsTheTask(String how, @TempDir Path folder)
      throws InterruptedException {
    Resource relay =
        Resource.whileOpen("relay", activation -> () -> {}).stopTimeout(ofMinutes(2)).build();
    try (HaNode node =
        ZooKeeperNode.standalone(folder)
            .cluster("shop")
            .shutdownHook(false)
            .resource(relay)
            .join()) {
      assertThat(node.awaitActive("relay", ofMinutes(1))).isTrue();
      CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
      Callable<?> task =
          () -> {
            try {
              awaitTheStop(how, node);
              return interrupted.complete(false);
            } finally {
              interrupted.complete(true);
            }
          };

      var _ =
          node.activation("relay")
              .orElseThrow()
              .timer()
              .schedule(Duration.ZERO, new FutureTask<>(task));

      assertThat(interrupted).succeedsWithin(ofSeconds(30)).isEqualTo(false);
    }
  }

  private static void awaitTheStop(String how, HaNode node) throws Exception {
    switch (how) {
      case "leave" -> node.leave().toCompletableFuture().get();
      case "disable" -> node.admin().disable("relay").applyAndWait(ofMinutes(2));
      default -> {
        node.close();
        node.whenClosed().thenRun(() -> {}).toCompletableFuture().get(2, TimeUnit.MINUTES);
      }
    }
  }
}
