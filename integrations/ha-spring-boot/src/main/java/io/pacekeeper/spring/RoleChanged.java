package io.pacekeeper.spring;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Role;
import org.jspecify.annotations.Nullable;

/**
 * The application event that is published when the role of a resource on this node changes. Methods
 * with {@code @EventListener} receive it.
 *
 * <p>The cluster does not wait for the listeners of events: work that only one node may do belongs
 * in the resource itself.
 *
 * @param resource the id of the resource
 * @param role its role now, or null if it is not active here any more
 * @param activation the activation that has begun, goes on or has ended
 */
public record RoleChanged(String resource, @Nullable Role role, Activation activation) {
  /** Returns whether the resource is active on this node. */
  public boolean isActive() {
    return role != null;
  }
}
