package io.pacekeeper.runtime;

import io.pacekeeper.api.HaException;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.runtime.external.AgentStore;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends the requests of agents through the node's own session, one at a time. */
final class AgentRequests implements AgentStore {
  /** Less than the five seconds after which the agent pgsql kills a call. */
  static final Duration TIMEOUT = Duration.ofSeconds(4);

  /** The controller counts up from zero, and {@link ClusterReader} down. */
  private static final long REQUEST = Long.MIN_VALUE;

  private final Consumer<Effect.ToLayer> layer;
  private final Supplier<Instant> clock;
  private final Duration timeout;
  private volatile @Nullable CompletableFuture<Input.FromLayer> last;
  private volatile boolean connected;
  private volatile String incarnation = "";

  AgentRequests(Consumer<Effect.ToLayer> layer, Supplier<Instant> clock, Duration timeout) {
    this.layer = layer;
    this.clock = clock;
    this.timeout = timeout;
  }

  void joined(String as) {
    incarnation = as;
  }

  @Override
  public String incarnation() {
    return incarnation;
  }

  @Override
  public ClusterView read() {
    if (ask(new Effect.Read(REQUEST, new Effect.Interest("", true)))
        instanceof Input.ReadDone done) {
      return ClusterView.of(done.documents(), clock.get());
    }
    throw new HaException("the cluster's store cannot be read");
  }

  @Override
  public boolean commit(Transaction transaction) {
    Input.FromLayer answer = ask(new Effect.Commit(REQUEST, transaction));
    if (answer instanceof Input.Refused refused) {
      throw new IllegalStateException(refused.reason());
    }
    if (answer instanceof Input.Uncertain) {
      throw new HaException("the cluster's store has not confirmed the write");
    }
    return answer instanceof Input.Committed;
  }

  private synchronized Input.FromLayer ask(Effect.ToLayer request) {
    CompletableFuture<Input.FromLayer> before = last;
    // A stop makes many calls. If the store is silent, only the first one waits.
    if (!connected || (before != null && !before.isDone())) {
      throw new HaException("the node has no connection to the cluster's store");
    }
    CompletableFuture<Input.FromLayer> answer = new CompletableFuture<>();
    last = answer;
    layer.accept(request);
    try {
      return answer.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new HaException("the cluster's store does not answer", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new HaException("interrupted", e);
    }
  }

  /** Sees an input of the layer, and returns whether it was the answer to a request of this. */
  boolean takes(Input.FromLayer input) {
    if (input instanceof Input.Connected || input instanceof Input.Disconnected) {
      connected = input instanceof Input.Connected;
    }
    CompletableFuture<Input.FromLayer> open = last;
    if (open == null || !isAnswer(input)) {
      return false;
    }
    open.complete(input);
    return true;
  }

  private static boolean isAnswer(Input.FromLayer input) {
    return (input instanceof Input.ReadDone done && done.request() == REQUEST)
        || (input instanceof Input.ReadFailed failed && failed.request() == REQUEST)
        || (input instanceof Input.Committed committed && committed.request() == REQUEST)
        || (input instanceof Input.Conflicted conflicted && conflicted.request() == REQUEST)
        || (input instanceof Input.Refused refused && refused.request() == REQUEST)
        || (input instanceof Input.Uncertain uncertain && uncertain.request() == REQUEST);
  }
}
