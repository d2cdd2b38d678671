package io.pacekeeper.zookeeper.store;

import io.pacekeeper.core.controller.Input;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Tracks unanswered requests, so that each gets exactly one answer. The first answer wins, and a
 * request that is given up gets a fallback answer that reports an unknown outcome. Thread-safe.
 */
final class PendingRequests {
  private final Consumer<? super Input.FromLayer> mailbox;
  private final SilenceWatch silence;
  private final Set<Pending> pending = ConcurrentHashMap.newKeySet();

  PendingRequests(Consumer<? super Input.FromLayer> mailbox, SilenceWatch silence) {
    this.mailbox = mailbox;
    this.silence = silence;
  }

  /**
   * Registers a request.
   *
   * @param fallback the answer to post if the request is given up
   */
  Pending expect(Input.FromLayer fallback) {
    Pending request = new Pending(fallback);
    pending.add(request);
    silence.asked();
    return request;
  }

  /** Posts the fallback answer of every pending request. */
  void giveUp() {
    pending.forEach(Pending::giveUp);
  }

  /**
   * Counts a look of the supervisor, and returns the age of the oldest request in looks. For one
   * thread only.
   */
  int look() {
    int most = 0;
    for (Pending request : pending) {
      most = Math.max(most, ++request.looks);
    }
    return most;
  }

  final class Pending {
    private final Input.FromLayer fallback;
    private final AtomicBoolean answered = new AtomicBoolean();
    private int looks;

    private Pending(Input.FromLayer fallback) {
      this.fallback = fallback;
    }

    void answer(Input.FromLayer input) {
      if (answered.compareAndSet(false, true)) {
        try {
          mailbox.accept(input);
        } catch (Error e) {
          // The answer was not delivered, so the request is still pending.
          answered.set(false);
          throw e;
        }
        pending.remove(this);
        silence.answered();
      }
    }

    void giveUp() {
      answer(fallback);
    }
  }
}
