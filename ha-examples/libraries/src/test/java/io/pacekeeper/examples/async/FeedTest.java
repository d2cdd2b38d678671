package io.pacekeeper.examples.async;

import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.delayedExecutor;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.testkit.junit.ResourceAgentContract;
import io.pacekeeper.testkit.junit.TestCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FeedTest extends ResourceAgentContract {
  private final Set<RetryingClient> connected = ConcurrentHashMap.newKeySet();
  private volatile boolean serverIsDown;

  private final class RetryingClient implements Feed.Client {
    private final CompletableFuture<Boolean> connecting = new CompletableFuture<>();

    @Override
    public CompletionStage<?> connect() {
      delayedExecutor(20, MILLISECONDS).execute(this::attempt);
      return connecting;
    }

    private synchronized void attempt() {
      if (connecting.isDone()) {
        return;
      }
      if (serverIsDown) {
        connect();
      } else {
        connected.add(this);
        connecting.complete(true);
      }
    }

    @Override
    public CompletionStage<?> ping() {
      return serverIsDown
          ? CompletableFuture.failedStage(new IOException("no answer"))
          : completedStage(true);
    }

    @Override
    public synchronized CompletionStage<?> close() {
      connecting.completeExceptionally(new IOException("closed"));
      return completedStage(connected.remove(this));
    }
  }

  @Override
  protected ResourceAgent newAgent() {
    return agentOf(new Feed(RetryingClient::new));
  }

  @Override
  protected boolean isActive() {
    return !connected.isEmpty();
  }

  @Override
  protected void breakService() {
    serverIsDown = true;
  }

  @Test
  @Tag("slow")
  void theEarlyStopEndsTheRetriesSoThatNoJvmIsHalted() {
    serverIsDown = true;
    try (TestCluster cluster = TestCluster.inMemory(2)) {
      cluster.start(node -> node.resource(new Feed(RetryingClient::new)));
      cluster.advance(Duration.ofSeconds(1));
      cluster.await(() -> !cluster.node("node1").status().failures().isEmpty());
      serverIsDown = false;

      cluster.awaitActive("feed");

      assertThat(connected).hasSize(1);
    }
  }
}
