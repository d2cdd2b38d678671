package io.pacekeeper.runtime;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.internal.ToolApi;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.runtime.admin.TornReads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the documents of the whole cluster for the application. The controller cannot provide them,
 * because on most nodes it reads only the documents of its own node.
 */
@ToolApi
public final class ClusterReader {
  private record Answer(Input.@Nullable ReadDone done, @Nullable String problem) {}

  private final String node;
  private final Consumer<Effect.Read> layer;
  private final AtomicLong lastRequest = new AtomicLong();
  private final Map<Long, CompletableFuture<Answer>> pending = new ConcurrentHashMap<>();

  /**
   * Creates a reader.
   *
   * @param layer passes requests to the layer
   */
  public ClusterReader(String node, Consumer<Effect.Read> layer) {
    this.node = node;
    this.layer = layer;
  }

  /**
   * Returns all documents of the cluster.
   *
   * @throws HaException if they cannot be read
   */
  public List<Stored> read(Duration timeout) {
    return readWithTimes(timeout).documents();
  }

  /** The same, with the times of the leases. */
  public Input.ReadDone readWithTimes(Duration timeout) {
    long deadline = System.nanoTime() + timeout.toNanos();
    Input.ReadDone first = readOnce(timeout, deadline);
    try {
      return TornReads.isSuspect(first.documents()) ? readOnce(timeout, deadline) : first;
    } catch (HaException e) {
      // The first read is no older than the timeout. If the node is lost, it is needed most.
      return first;
    }
  }

  private Input.ReadDone readOnce(Duration timeout, long deadline) {
    long request = lastRequest.decrementAndGet();
    CompletableFuture<Answer> answer = new CompletableFuture<>();
    pending.put(request, answer);
    layer.accept(new Effect.Read(request, new Effect.Interest(node, true)));
    try {
      Answer read = answer.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      Input.ReadDone done = read.done();
      if (done == null) {
        throw unreadable(String.valueOf(read.problem()));
      }
      return done;
    } catch (TimeoutException e) {
      throw unreadable("no answer within " + timeout.toMillis() + " ms");
    } catch (ExecutionException e) {
      throw new IllegalStateException("the answer failed", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw unreadable("the waiting thread was interrupted");
    } finally {
      pending.remove(request);
    }
  }

  /** Handles the answers to this reader, and passes all other inputs on. */
  public void pass(Input.FromLayer input, Consumer<? super Input.FromLayer> mailbox) {
    if (input instanceof Input.ReadDone done && done.request() < 0) {
      answer(done.request(), new Answer(done, null));
    } else if (input instanceof Input.ReadFailed failed && failed.request() < 0) {
      answer(failed.request(), new Answer(null, failed.reason()));
    } else {
      mailbox.accept(input);
    }
  }

  private void answer(long request, Answer answer) {
    CompletableFuture<Answer> waiting = pending.get(request);
    if (waiting != null) {
      waiting.complete(answer);
    }
  }

  private static HaException unreadable(String reason) {
    return new HaException("the cluster cannot be read: " + reason);
  }
}
