package io.pacekeeper.zookeeper.store;

import io.pacekeeper.core.controller.Input;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * The requests that have not been answered. Each is answered once, whatever happens: the first
 * answer counts, and at the end all that are left get the one that says that nothing is known. Safe
 * for use by several threads.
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
   * Takes note of a request.
   *
   * @param ifNothingIsKnown what it is answered with if no answer comes
   */
  Pending expect(Input.FromLayer ifNothingIsKnown) {
    Pending request = new Pending(ifNothingIsKnown);
    pending.add(request);
    silence.asked();
    return request;
  }

  /** Answers what is left, as well as it can be. */
  void giveUp() {
    pending.forEach(Pending::giveUp);
  }

  /** Counts a look, and returns how many the oldest request has seen. For one thread only. */
  int look() {
    int most = 0;
    for (Pending request : pending) {
      most = Math.max(most, ++request.looks);
    }
    return most;
  }

  /** One request. */
  final class Pending {
    private final Input.FromLayer ifNothingIsKnown;
    private final AtomicBoolean answered = new AtomicBoolean();
    private int looks;

    private Pending(Input.FromLayer ifNothingIsKnown) {
      this.ifNothingIsKnown = ifNothingIsKnown;
    }

    void answer(Input.FromLayer input) {
      if (answered.compareAndSet(false, true)) {
        try {
          mailbox.accept(input);
        } catch (Error e) {
          // It has not arrived, so it is still owed.
          answered.set(false);
          throw e;
        }
        pending.remove(this);
        silence.answered();
      }
    }

    void giveUp() {
      answer(ifNothingIsKnown);
    }
  }
}
