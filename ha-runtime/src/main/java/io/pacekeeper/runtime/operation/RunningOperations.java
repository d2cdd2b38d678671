package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.Operation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The operations that the threads of a node are in. */
public final class RunningOperations {
  /** The operations of a tool, which has none. */
  public static final RunningOperations NONE = new RunningOperations(() -> 0);

  private final LongSupplier nanos;
  private final Map<Thread, Call> calls = new ConcurrentHashMap<>();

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
}
