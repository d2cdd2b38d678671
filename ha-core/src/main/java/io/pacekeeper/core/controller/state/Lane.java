package io.pacekeeper.core.controller.state;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;

/**
 * Limits how many operations run at the same time. Each operation takes one of the slots, which all
 * resources share.
 *
 * <p>One resource with many failing shards could fill all slots, and make the other resources wait
 * for its timeouts. So an eighth of the slots is reserved: an operation may take one of those only
 * if it is not a retry, and its resource holds no other slot.
 *
 * <p>A node has {@code operationThreads} slots for starts, as many for monitors, and as many for
 * stops. {@code batch-limit} and {@code node-action-limit} are slots too, in which the starts of
 * shards take turns with their stops. A free slot goes to a first attempt before a retry, and then
 * to the resource that holds the fewest. However, a resource without a slot may make one retry
 * without yielding. An abandoned health check holds no slot.
 *
 * <p>Stops that a node decides by itself may use every slot, and there are 1,000 while the lease is
 * ending, because a second round would not fit into the stop budget.
 */
public final class Lane {
  private static final int KEPT_ONE_IN = 8;

  private int places;
  private final Multiset<String> held = HashMultiset.create();

  /** Creates a lane; one of 0 places has no limit. */
  public Lane(int places) {
    this.places = places == 0 ? Integer.MAX_VALUE : places;
  }

  /** Changes the number of places. Operations that have a place keep it. */
  public void resize(int count) {
    places = count;
  }

  public boolean isFull() {
    return held.size() >= places;
  }

  /** Returns whether a place is free that is not kept. */
  public boolean admitsAnyone() {
    return held.size() < places - places / KEPT_ONE_IN;
  }

  public boolean admits(String resource, boolean retry) {
    return admitsAnyone() || (!isFull() && !retry && !held.contains(resource));
  }

  public int heldBy(String resource) {
    return held.count(resource);
  }

  public void enter(String resource) {
    held.add(resource);
  }

  public void leave(String resource) {
    held.remove(resource);
  }
}
