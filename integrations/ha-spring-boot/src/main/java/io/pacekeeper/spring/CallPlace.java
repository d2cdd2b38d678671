package io.pacekeeper.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Identifies one call of a job's method within a run, so that a retry can be matched with the call
 * that it repeats.
 *
 * <p>Suppose that Spring advice calls a {@code @Retryable} method once for each of three tenants,
 * and that the call for the second tenant fails and is retried. The method is called four times,
 * but at only three positions. The retry has the same position as the failed call, so its result
 * replaces that failure.
 *
 * <p>Advice can be nested, so positions form a tree. The root is the run, each entry into retry
 * advice is an inner node, and the calls of the method are the leaves.
 */
final class CallPlace {
  private final @Nullable CallPlace outer;

  // Guarded by this.
  private final List<CallPlace> inner = new ArrayList<>();
  private int passed;

  /** The CompletionStage that the latest call of the method at this position has returned. */
  private volatile @Nullable CompletableFuture<@Nullable Object> stage;

  /** Creates the root position of a job's run or a service's operation. */
  CallPlace() {
    this(null);
  }

  private CallPlace(@Nullable CallPlace outer) {
    this.outer = outer;
  }

  /** Returns the child position for the next call, and creates it unless the call is a retry. */
  synchronized CallPlace next() {
    if (passed == inner.size()) {
      inner.add(new CallPlace(this));
    }
    return inner.get(passed++);
  }

  /** Begins a retry: {@link #next} returns the existing child positions again, from the first. */
  synchronized void repeat() {
    passed = 0;
  }

  void setStage(CompletableFuture<@Nullable Object> ofCall) {
    stage = ofCall;
  }

  /**
   * Returns the CompletionStage that a retry should use instead of calling the method again, or
   * null if the method must be called.
   *
   * <p>Advice may retry after a time limit although the earlier call is still working, or has
   * succeeded by now. The earlier call's CompletionStage is then reused, so that the work is not
   * done twice. This requires that an attempt calls the method only once. With several calls, the
   * retry could make them in another order, and get the result of the wrong call.
   */
  @Nullable CompletableFuture<@Nullable Object> stageToReuse() {
    CompletableFuture<@Nullable Object> last = stage;
    return last != null
            && !last.isCompletedExceptionally()
            && outer != null
            && outer.inner().size() == 1
        ? last
        : null;
  }

  /** Returns the latest CompletionStage of this position and of every position below it. */
  Stream<CompletableFuture<@Nullable Object>> stages() {
    return Stream.concat(Stream.ofNullable(stage), inner().stream().flatMap(CallPlace::stages));
  }

  private synchronized List<CallPlace> inner() {
    return List.copyOf(inner);
  }
}
