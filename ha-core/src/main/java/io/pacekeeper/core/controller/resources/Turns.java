package io.pacekeeper.core.controller.resources;

import io.pacekeeper.core.controller.state.Lane;
import io.pacekeeper.core.document.OrderedAction;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The starts or stops that wait for a place. First attempts come before retries, then the resource
 * with the fewest places, and then the oldest order. One retry at a time ranks as a first attempt,
 * so that hundreds of shards cannot keep it waiting.
 */
final class Turns {
  private final Lane lane;
  private final boolean starts;
  private boolean retryRuns;
  private final List<LocalResource> waiting = new ArrayList<>();

  Turns(Lane lane, boolean starts) {
    this.lane = lane;
    this.starts = starts;
  }

  void add(LocalResource service, boolean ready) {
    retryRuns |= service.isStarting() && service.isRetried();
    if (ready) {
      waiting.add(service);
    }
  }

  /** Removes and returns whose turn it is; null if nobody can have a place. */
  @Nullable LocalResource next() {
    int best = -1;
    for (int i = 0; i < waiting.size() && !lane.isFull(); i++) {
      LocalResource service = waiting.get(i);
      // What the node stops by itself may have to end with the lease, and needs every place.
      boolean admitted =
          (!starts && service.orders.stopReason() != null)
              || lane.admits(service.resource, isRetry(service));
      if (admitted && (best < 0 || isBefore(service, waiting.get(best)))) {
        best = i;
      }
    }
    retryRuns |= best >= 0 && isRetry(waiting.get(best));
    return best < 0 ? null : waiting.remove(best);
  }

  private boolean isBefore(LocalResource one, LocalResource other) {
    if (yields(one) != yields(other)) {
      return yields(other);
    }
    int more = lane.heldBy(one.resource) - lane.heldBy(other.resource);
    return more == 0 ? token(one) < token(other) : more < 0;
  }

  private boolean isRetry(LocalResource service) {
    return starts && service.isRetried();
  }

  private boolean yields(LocalResource service) {
    return isRetry(service) && (retryRuns || lane.heldBy(service.resource) > 0);
  }

  private long token(LocalResource service) {
    OrderedAction action = starts ? service.orders.start() : service.orders.stop();
    return action == null ? 0 : action.token();
  }
}
