package io.pacekeeper.core.controller.membership;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.status.Warning;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.NodeIdentity;
import io.pacekeeper.core.controller.state.NodeLifecycle;
import io.pacekeeper.core.controller.state.Outbox;
import java.time.Duration;

/**
 * Checks that the operation threads still take up work. They are asked with each renewal of the
 * lease, and whichever thread takes up the question answers at once.
 *
 * <p>The threads count as alive until an answer is missing for one renewal interval. An operation
 * that hangs does not delay the answer: it has a timeout of its own, and other threads go on.
 */
final class ThreadLiveness {
  private final NodeIdentity self;
  private final Outbox out;
  private final NodeLifecycle lifecycle;
  private long asked;
  private boolean waiting;
  private long sinceNanos;
  private long againNanos;
  private boolean told;

  ThreadLiveness(NodeIdentity self, Outbox out, NodeLifecycle lifecycle) {
    this.self = self;
    this.out = out;
    this.lifecycle = lifecycle;
  }

  /** Asks, unless an answer is still missing. */
  void ask(Moment now) {
    if (!waiting) {
      waiting = true;
      sinceNanos = now.nanos();
      asked++;
      send(now);
    }
  }

  /** Takes in an answer. */
  void answered(long question) {
    if (question == asked) {
      waiting = false;
      told = false;
    }
  }

  /** Returns whether the threads count as alive. */
  boolean areAlive(Moment now) {
    return !waiting || now.nanos() - sinceNanos < timeout().toNanos();
  }

  /** Repeats the question if its answer is missing: perhaps a thread can be created by now. */
  void advance(Moment now) {
    if (!waiting || now.nanos() - againNanos < 0) {
      return;
    }
    send(now);
    // Subtract pauses of the whole JVM, during which the threads could not answer.
    long ran = now.nanos() - sinceNanos - lifecycle.pauses().since(sinceNanos);
    if (!told && lifecycle.takesPart() && ran >= timeout().toNanos()) {
      told = true;
      out.publish(
          new ClusterEvent.Warned(
              self.node(),
              "no operation thread has responded for "
                  + Duration.ofNanos(now.nanos() - sinceNanos).toMillis()
                  + " ms; the lease is not renewed until one does",
              Warning.Kind.THREADS));
    }
  }

  long wakeAtNanos() {
    return waiting ? againNanos : Long.MAX_VALUE;
  }

  private void send(Moment now) {
    againNanos = now.nanos() + timeout().toNanos();
    out.add(new Effect.AskThreads(asked));
  }

  private Duration timeout() {
    return self.options.lease().renewEvery();
  }
}
