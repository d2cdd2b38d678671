package io.pacekeeper.zookeeper;

import io.pacekeeper.api.Durations;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.ToolApi;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.node.NodeConfirmations;
import io.pacekeeper.runtime.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Waits after a change until no operation that it forbids can begin on any node. */
@ToolApi
public final class ConfirmationWait {
  private static final Duration FIRST_PAUSE = Duration.ofMillis(5);
  private static final Duration LONGEST_PAUSE = Duration.ofMillis(500);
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
      ZooKeeperClusterClient client,
      Predicate<String> affected,
      @Nullable Duration timeout,
      Consumer<String> notices) {
    Clock clock = Clock.system();
    long begin = clock.now().nanos();
    NodeConfirmations nodes = null;
    boolean noticed = false;
    for (Duration pause = FIRST_PAUSE; ; pause = longer(pause)) {
      long sent = clock.now().nanos();
      List<Stored> documents = read(client);
      Moment answered = clock.now();
      nodes = nodes == null ? new NodeConfirmations(documents, affected) : nodes;
      nodes.update(documents, sent, answered.nanos(), answered.wall());
      if (nodes.open().isEmpty()) {
        break;
      }
      String open = String.join(", ", nodes.open());
      Duration limit = timeout == null ? nodes.longestLease().plus(BEYOND_LEASE) : timeout;
      Duration waited = Duration.ofNanos(sent - begin);
      if (waited.compareTo(limit) >= 0) {
        throw new HaException(
            "the change is stored, but %s did not confirm it within %s, so an operation that it forbids may still begin there; check with pk status, and repeat the command"
                .formatted(open, Durations.format(limit)));
      }
      if (!noticed && waited.compareTo(NOTICE_AFTER) >= 0) {
        noticed = true;
        notices.accept("waiting for " + open + " to confirm the change or to lose the lease");
      }
      sleep(pause);
    }
    if (!nodes.older().isEmpty()) {
      notices.accept(
          "an operation that was already ordered may still begin on %s, because older versions do not confirm changes"
              .formatted(String.join(", ", nodes.older())));
    }
  }

  private static List<Stored> read(ZooKeeperClusterClient client) {
    try {
      return client.documents();
    } catch (HaException e) {
      throw new HaException(
          "the change is stored, but it is not known whether the nodes have it: " + e.getMessage(),
          e);
    }
  }

  private static Duration longer(Duration pause) {
    Duration doubled = pause.multipliedBy(2);
    return doubled.compareTo(LONGEST_PAUSE) < 0 ? doubled : LONGEST_PAUSE;
  }

  private static void sleep(Duration pause) {
    try {
      Thread.sleep(pause.toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new HaException("the change is stored, but the wait for the nodes was interrupted", e);
    }
  }
}
