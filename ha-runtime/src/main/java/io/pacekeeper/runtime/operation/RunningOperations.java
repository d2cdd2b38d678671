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

  /** The threads of the application that wait for operations of this node, and for which. */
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
   * Notes that the calling thread waits for these operations, by resource, until {@link #endWait}.
   */
  public void beginWait(BiPredicate<String, Operation> awaited) {
    waiters.put(Thread.currentThread(), awaited);
  }

  public void endWait() {
    waiters.remove(Thread.currentThread());
  }

  /** Returns whether a thread waits for an operation, which therefore must not wait for it. */
  boolean isAwaitedBy(Thread thread, String resource, Operation operation) {
    BiPredicate<String, Operation> awaited = waiters.get(thread);
    return awaited != null && awaited.test(resource, operation);
  }

  /** Returns a copy of a stage that completes only after all stops of this node. */
  public CompletionStage<Void> afterAllStops(CompletionStage<Void> stage) {
    return AfterStops.copyOf(stage, this);
  }
}
