package io.pacekeeper.runtime.admin;

import io.pacekeeper.api.Durations;
import io.pacekeeper.api.HaException;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.node.NodeConfirmations;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Waits after a change until no operation that it forbids can begin on any node. */
public final class ConfirmationWait {
  private static final Duration NOTICE_AFTER = Duration.ofSeconds(3);

  /** Added to the longest lease, so that the default timeout sees every silent lease end. */
  private static final Duration BEYOND_LEASE = Duration.ofSeconds(5);

  private ConfirmationWait() {}

  /**
   * Waits until each affected node has confirmed what is stored now, or its lease has ended.
   *
   * @param timeout how long to wait at most; null for as long as the leases last
   * @param notices receives sentences for the person who waits
   * @throws HaException if it cannot tell; the message says that the change is stored
   */
  public static void await(
      StoreConnection store,
      Predicate<String> affected,
      @Nullable Duration timeout,
      Consumer<String> notices) {
    await(store, affected, timeout, notices, () -> {}, () -> {});
  }

  static void await(
      StoreConnection store,
      Predicate<String> affected,
      @Nullable Duration timeout,
      Consumer<String> notices,
      Runnable check,
      Runnable onOutage) {
    Waiting clock = store.waiting();
    NodeConfirmations nodes = null;
    boolean noticed = false;
    for (Polling polling = new Polling(clock); ; pause(polling, check)) {
      Duration waited = polling.elapsed();
      long sent = clock.now().nanos();
      List<Stored> documents = read(store, onOutage);
      Moment answered = clock.now();
      nodes = nodes == null ? new NodeConfirmations(documents, affected) : nodes;
      nodes.update(documents, sent, answered.nanos(), answered.wall());
      if (nodes.open().isEmpty()) {
        break;
      }
      String open = String.join(", ", nodes.open());
      Duration limit = timeout == null ? nodes.maxLease().plus(BEYOND_LEASE) : timeout;
      if (waited.compareTo(limit) >= 0) {
        throw new HaException(
            "the change is stored, but %s did not confirm it within %s, so an operation that it forbids may still begin there; check with pk status, and repeat the command"
                .formatted(open, Durations.format(limit)));
      }
      if (!noticed && waited.compareTo(NOTICE_AFTER) >= 0) {
        noticed = true;
        notices.accept("waiting for " + open + " to confirm the change or to lose the lease");
      }
    }
    if (!nodes.onPromises().isEmpty()) {
      notices.accept(
          "%s did not confirm the change: nothing starts there, but services may still run on the promises of peers, up to the outage limit; check with pk status"
              .formatted(String.join(", ", nodes.onPromises())));
    }
  }

  private static List<Stored> read(StoreConnection store, Runnable onOutage) {
    try {
      return store.read();
    } catch (HaException e) {
      onOutage.run();
      throw new HaException(
          "the change is stored, but it is not known whether the nodes have it: " + e.getMessage(),
          e);
    }
  }

  private static void pause(Polling polling, Runnable check) {
    try {
      polling.pause(check);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new HaException("the change is stored, but the wait for the nodes was interrupted", e);
    }
  }
}
