package io.pacekeeper.simulator.invariant;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.testkit.store.DocumentChange;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Once a node has stopped a service for its lease, a tool that has just connected does not say
 * healthy. That holds until a write of the node's lease arrives, after which it can report again.
 * No tool can know of a renewal that was long on its way, or of a lease that the store has lost.
 */
public final class StatusShowsStopsForLeases implements Invariant {
  private final Supplier<ClusterStatus> status;
  private final Map<String, Long> writtenNanos = new HashMap<>();
  private final Set<String> ending = new HashSet<>();
  private final Set<String> stopped = new TreeSet<>();

  /**
   * Creates the check.
   *
   * @param status what a tool would show that has just connected
   */
  public StatusShowsStopsForLeases(Supplier<ClusterStatus> status) {
    this.status = status;
  }

  @Override
  public void check(Happening happening, World world) {
    // Time only makes a lease older, so the status gets better by writes alone.
    boolean changed = false;
    if (happening instanceof Happening.Told told
        && told.event() instanceof ClusterEvent.LeaseEnding) {
      if (lastWriteWasPrompt(world.nodeOf(told.process()), world)) {
        ending.add(world.nodeOf(told.process()));
      }
    } else if (happening instanceof Happening.StoreWentBack
        || happening instanceof Happening.ReplicaPromoted) {
      writtenNanos.clear();
      ending.clear();
      stopped.clear();
    } else if (happening instanceof Happening.OperationEnded ended
        && ended.operation() == Operation.STOP) {
      String node = world.nodeOf(ended.process());
      changed = ending.contains(node) && stopped.add(node);
    } else if (happening instanceof Happening.Written written) {
      for (DocumentChange change : written.changes()) {
        if (change.key().kind() == Kind.LEASE) {
          writtenNanos.put(change.key().node(), world.nanos());
          ending.remove(change.key().node());
          stopped.remove(change.key().node());
        } else {
          changed = true;
        }
      }
    }
    if (changed && !stopped.isEmpty() && status.get().health() == ClusterStatus.Health.HEALTHY) {
      throw new InvariantViolation(
          StatusShowsStopsForLeases.class,
          "the status is healthy, although " + stopped + " has stopped a service for its lease");
    }
  }

  /**
   * Returns whether the node stops no earlier than if it had only missed the answer to that write.
   */
  private boolean lastWriteWasPrompt(String node, World world) {
    Long written = writtenNanos.get(node);
    Stored stored = world.stored(DocumentKey.lease(node));
    return written != null
        && stored != null
        && stored.document() instanceof LeaseDocument lease
        && lease.state() == LeaseDocument.State.HELD
        && world.nanos() - written
            >= LeaseOptions.ofLength(lease.length()).riddenOut().toNanos() * 0.9;
  }
}
