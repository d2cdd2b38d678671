package io.pacekeeper.simulator.costs.play;

import static java.util.Objects.requireNonNull;

import io.pacekeeper.api.ServiceTimer;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The virtual time of a play, its pending steps and its trace. Second 0 is the end of the warm-up.
 */
final class Timeline {
  private record Step(double at, int order, Runnable action) {}

  private final Consumer<String> trace;
  private final Queue<Step> steps =
      new PriorityBlockingQueue<>(
          8, Comparator.comparingDouble(Step::at).thenComparingInt(Step::order));
  private final AtomicInteger order = new AtomicInteger();
  private volatile @Nullable ServiceTimer clock;
  private volatile double zero = Double.POSITIVE_INFINITY;
  private volatile double lastEvent;
  private volatile boolean ended;

  Timeline(Consumer<String> trace) {
    this.trace = trace;
  }

  /** Takes the clock of a service, because the test cluster does not show its own. */
  void use(ServiceTimer timer) {
    clock = timer;
  }

  void begin() {
    zero = requireNonNull(clock, "no service has started").nanoTime() / 1e9;
  }

  void end() {
    ended = true;
  }

  /** Returns the seconds since {@link #begin}, and negative infinity before it. */
  double now() {
    ServiceTimer timer = clock;
    return timer == null ? Double.NEGATIVE_INFINITY : timer.nanoTime() / 1e9 - zero;
  }

  /** Returns the second of the play at which the wall clock shows a time. */
  double secondOf(Instant time) {
    return now() + Duration.between(requireNonNull(clock).now(), time).toMillis() / 1e3;
  }

  /** Returns whether what happens now belongs to the play, and not to its warm-up or its end. */
  boolean counts() {
    return !ended && now() >= 0;
  }

  void after(double seconds, Runnable action) {
    steps.add(new Step(now() + seconds, order.getAndIncrement(), action));
  }

  /** Runs an action now, or as soon as it is possible. */
  void when(BooleanSupplier possible, Runnable action) {
    if (possible.getAsBoolean()) {
      action.run();
    } else {
      after(2, () -> when(possible, action));
    }
  }

  /** Removes and returns the next step that is due, or null. */
  @Nullable Runnable takeDueStep() {
    Step next = steps.peek();
    return next != null && next.at <= now() + 1e-6 ? steps.remove().action : null;
  }

  boolean isQuietFor(int seconds) {
    return steps.isEmpty() && now() > lastEvent + seconds;
  }

  /** Traces a change, which a cluster at rest does not have. */
  void event(String text) {
    lastEvent = now();
    note(text);
  }

  void note(String text) {
    if (!ended) {
      trace.accept(String.format(Locale.ROOT, "%7.1f %s", Math.max(now(), -1), text));
    }
  }
}
