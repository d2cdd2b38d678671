package io.pacekeeper.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The position of a call within one run of a job, used to distinguish a retry of the job's method
 * from an additional call. Positions form a tree: the run is the root, each call of retry advice is
 * an inner node, and each call of the method is a leaf. A retry visits the same positions again,
 * whereas any other call adds a new one.
 *
 * <p>Suppose that advice calls a {@code @Retryable} method once for each of three tenants. The root
 * then has three children for the retry advice, each with one leaf for the method. A retry for the
 * second tenant replaces the failed CompletionStage in that tenant's leaf, and no other.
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
   * Returns the CompletionStage of the previous call at this position, or null if the method must
   * be called again. A retry, such as after a time limit, reuses a stage that is incomplete or has
   * succeeded, so that the work is not done twice. Nothing is reused if one attempt calls the
   * method several times, because the retry may make those calls in a different order.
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
