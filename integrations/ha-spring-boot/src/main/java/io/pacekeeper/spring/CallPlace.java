package io.pacekeeper.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells a repeated call of a job's method from a further one. A run, each call of retry advice, and
 * each call of the method have a place in a tree. Each attempt of retry advice passes through the
 * same places again, and any other call gets a new one.
 *
 * <p>Suppose that advice calls a method with {@code @Retryable} for three tenants. The run then has
 * three places for the retry advice, each with one place for the method. A retry for the second
 * tenant replaces that tenant's failed stage, and no other.
 */
final class CallPlace {
  private final @Nullable CallPlace outer;

  // Guarded by this.
  private final List<CallPlace> inner = new ArrayList<>();
  private int passed;

  /** The stage of the last call of the method in this place. */
  private volatile @Nullable CompletableFuture<@Nullable Object> stage;

  /** Creates the place of a whole run or operation. */
  CallPlace() {
    this(null);
  }

  private CallPlace(@Nullable CallPlace outer) {
    this.outer = outer;
  }

  /** Returns the place of the next call within this one. */
  synchronized CallPlace next() {
    if (passed == inner.size()) {
      inner.add(new CallPlace(this));
    }
    return inner.get(passed++);
  }

  /** Says that the next calls within this place repeat the earlier ones. */
  synchronized void repeat() {
    passed = 0;
  }

  void setStage(CompletableFuture<@Nullable Object> ofCall) {
    stage = ofCall;
  }

  /**
   * Returns the stage that makes another call needless, because it is open or has succeeded, as in
   * a retry after a time limit. If an attempt makes several calls, nothing proves that they come in
   * the same order again, so each of them is made.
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

  /** Returns the stages of all calls within this place that no retry has replaced. */
  Stream<CompletableFuture<@Nullable Object>> stages() {
    return Stream.concat(Stream.ofNullable(stage), inner().stream().flatMap(CallPlace::stages));
  }

  private synchronized List<CallPlace> inner() {
    return List.copyOf(inner);
  }
}
