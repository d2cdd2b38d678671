package io.pacekeeper.zookeeper.store;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException.Code;

/**
 * Counts outstanding replies, and calls back after the last one. The result is {@code OK}, or one
 * of the errors other than {@code NONODE}. Thread-safe.
 */
public final class PendingReplies {
  private final AtomicInteger outstanding;
  private final Consumer<Code> done;
  private volatile Code errors = Code.OK;

  public PendingReplies(int outstanding, Consumer<Code> done) {
    this.outstanding = new AtomicInteger(outstanding);
    this.done = done;
  }

  /** Expects one more reply. */
  void expect() {
    outstanding.incrementAndGet();
  }

  /** Counts a reply. */
  public void arrived(Code code) {
    // A server that requires a login says so once, and the other requests lose their connection.
    if (code != Code.OK && code != Code.NONODE && errors != Code.SESSIONCLOSEDREQUIRESASLAUTH) {
      errors = code;
    }
    if (outstanding.decrementAndGet() == 0) {
      done.accept(errors);
    }
  }
}
