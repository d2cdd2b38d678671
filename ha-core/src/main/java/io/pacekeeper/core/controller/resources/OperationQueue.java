package io.pacekeeper.core.controller.resources;

import io.pacekeeper.core.controller.state.Lane;
import io.pacekeeper.core.document.OrderedAction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The starts or stops that wait for a slot. First attempts come before retries, then the resource
 * with the fewest slots, and then the oldest order. One retry at a time ranks as a first attempt,
 * so that hundreds of shards cannot keep it waiting.
 */
final class OperationQueue {
  private final Lane lane;
  private final boolean starts;
  private boolean retryRuns;

  /** Neighbours that always rank alike, such as the shards of one order, share a queue. */
  private final List<Deque<LocalResource>> waiting = new ArrayList<>();

  /** The rank of the last turn. Ranks only get worse, so the search ends at one that is as good. */
  private long lastRank = -1;

  private long lastToken;

  OperationQueue(Lane lane, boolean starts) {
    this.lane = lane;
    this.starts = starts;
  }

  void add(LocalResource service, boolean ready) {
    retryRuns |= service.isStarting() && service.isRetried();
    if (ready) {
      if (waiting.isEmpty() || !areAlike(service, waiting.getLast().element())) {
        waiting.add(new ArrayDeque<>(1));
      }
      waiting.getLast().add(service);
    }
  }

  /** Removes and returns whose turn it is; null if nobody can have a place. */
  @Nullable LocalResource next() {
    int best = -1;
    long bestRank = Long.MAX_VALUE;
    long bestToken = 0;
    for (int i = 0;
        i < waiting.size() && !lane.isFull() && (bestRank != lastRank || bestToken != lastToken);
        i++) {
      LocalResource service = waiting.get(i).element();
      long rank = rank(service);
      boolean better = rank == bestRank ? token(service) < bestToken : rank < bestRank;
      if (better && (isOwnStop(service) || lane.admits(service.resource, isRetry(service)))) {
        best = i;
        bestRank = rank;
        bestToken = token(service);
      }
    }
    if (best < 0) {
      return null;
    }
    LocalResource next = waiting.get(best).remove();
    if (waiting.get(best).isEmpty()) {
      waiting.remove(best);
    }
    lastRank = bestRank;
    lastToken = bestToken;
    retryRuns |= isRetry(next);
    return next;
  }

  private boolean areAlike(LocalResource one, LocalResource other) {
    return one.resource.equals(other.resource)
        && token(one) == token(other)
        && isRetry(one) == isRetry(other)
        && isOwnStop(one) == isOwnStop(other);
  }

  private long rank(LocalResource service) {
    long held = lane.heldBy(service.resource);
    boolean yields = isRetry(service) && (retryRuns || held > 0);
    return yields ? Integer.MAX_VALUE + held : held;
  }

  /** What the node stops by itself may have to end with the lease, and needs every place. */
  private boolean isOwnStop(LocalResource service) {
    return !starts && service.orders.stopReason() != null;
  }

  private boolean isRetry(LocalResource service) {
    return starts && service.isRetried();
  }

  private long token(LocalResource service) {
    OrderedAction action = starts ? service.orders.start() : service.orders.stop();
    return action == null ? 0 : action.token();
  }
}
