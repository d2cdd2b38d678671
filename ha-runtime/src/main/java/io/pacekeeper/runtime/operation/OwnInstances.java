package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.runtime.operation.ActiveResources.Grants;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** The instances of a resource that were active on this node at one moment. */
public final class OwnInstances {
  private final List<ActiveInstance> found = new ArrayList<>();
  private final List<Seen> seen = new ArrayList<>();
  private final BooleanSupplier sameGrants;

  /** What can change about an instance without {@link ActiveResources} being told. */
  private record Seen(
      Grants grants, boolean valid, Map<String, String> ofStart, Map<String, String> ofNewest) {
    @SuppressWarnings("ReferenceEquality")
    boolean isCurrent() {
      return grants.held() == grants
          && grants.newest().isValid() == valid
          && grants.start().published() == ofStart
          && grants.newest().published() == ofNewest;
    }
  }

  OwnInstances(String resource, String node, Grants[] all, BooleanSupplier sameGrants) {
    this.sameGrants = sameGrants;
    for (Grants grants : all) {
      Grants held = grants.held();
      if (held == null) {
        continue;
      }
      LeasedActivation newest = held.newest();
      Seen one = new Seen(held, newest.isValid(), held.start().published(), newest.published());
      seen.add(one);
      if (one.valid() && newest.resource().equals(resource)) {
        Map<String, String> values = new HashMap<>(one.ofStart());
        values.putAll(one.ofNewest());
        found.add(
            new ActiveInstance(
                resource, newest.instance(), node, newest.role(), newest.fencingToken(), values));
      }
    }
  }

  /** Returns them with what they had published. */
  public List<ActiveInstance> list() {
    return List.copyOf(found);
  }

  /** Returns whether the list is still true, also by the clock. Does not allocate. */
  public boolean isCurrent() {
    for (int i = 0; i < seen.size(); i++) {
      if (!seen.get(i).isCurrent()) {
        return false;
      }
    }
    return sameGrants.getAsBoolean();
  }
}
