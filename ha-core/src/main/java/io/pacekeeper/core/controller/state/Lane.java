package io.pacekeeper.core.controller.state;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;

/**
 * A limited number of places for operations, which resources share. The last eighth is kept for the
 * first attempts of resources that have no place, so that no resource can take all.
 *
 * <p>Merely taking turns would make each step of a recovery wait for somebody else's timeout. A
 * limit for each resource would need a thousand threads for a thousand services, and fixed shares
 * would start shards slowly on an idle node.
 *
 * <p>See {@code docs/design/scheduler.md#slots-for-operations}.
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
