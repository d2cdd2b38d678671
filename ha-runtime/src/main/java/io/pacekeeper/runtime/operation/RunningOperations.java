package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.Operation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The operations that the threads of a node are in. */
public final class RunningOperations {
  /** The operations of a tool, which has none. */
  public static final RunningOperations NONE = new RunningOperations(() -> 0);

  private final LongSupplier nanos;
  private final Map<Thread, Call> calls = new ConcurrentHashMap<>();

  /**
   * The application's threads that are blocked until operations of this node end. Each value tests
   * whether its thread is waiting for a given operation of a given resource.
   */
  private final Map<Thread, BiPredicate<String, Operation>> waiters = new ConcurrentHashMap<>();

  /** An operation that has not returned. */
  public record Call(String resource, Operation operation, long begunNanos) {}

  RunningOperations(LongSupplier nanos) {
    this.nanos = nanos;
  }

  void begin(String resource, Operation operation) {
    calls.put(Thread.currentThread(), new Call(resource, operation, nanos.getAsLong()));
  }

  void end() {
    calls.remove(Thread.currentThread());
  }

  /** Returns the operation of the calling thread, or null. */
  public @Nullable Call current() {
    return calls.get(ProxyThread.currentPrincipal());
  }

  public List<Call> all() {
    return List.copyOf(calls.values());
  }

  public Duration elapsed(Call call) {
    return Duration.ofNanos(nanos.getAsLong() - call.begunNanos());
  }

  /**
   * Records that the calling thread is waiting for the operations that match {@code awaited}, until
   * it calls {@link #endWait}.
   */
  public void beginWait(BiPredicate<String, Operation> awaited) {
    waiters.put(Thread.currentThread(), awaited);
  }

  public void endWait() {
    waiters.remove(Thread.currentThread());
  }

  /**
   * Returns whether a thread is waiting for an operation. The operation must then not wait for that
   * thread, or both would deadlock.
   */
  boolean isAwaitedBy(Thread thread, String resource, Operation operation) {
    BiPredicate<String, Operation> awaited = waiters.get(thread);
    return awaited != null && awaited.test(resource, operation);
  }

  /**
   * Wraps a {@code CompletionStage} that completes only after all resources of this node have
   * stopped. The wrapper registers each thread that blocks on it, so that no stop waits for such a
   * thread and deadlocks.
   */
  public CompletionStage<Void> afterAllStops(CompletionStage<Void> stage) {
    return AfterStops.copyOf(stage, this);
  }
}
