package io.pacekeeper.api.internal;

import io.pacekeeper.api.NodeObserver;
import io.pacekeeper.api.ResourceDefinition;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A {@link NodeObserver} that is told which resource the application has added or removed, so that
 * it need not reread all resources. Its {@link #resourcesChanged} is then called only for changes
 * by administrators.
 */
public interface ResourceObserver extends NodeObserver {
  /**
   * Called when the application has added or removed a resource, on the thread that made the
   * change.
   *
   * @param current looks up the resource's current definition, which is empty if it was removed.
   *     Call it while holding the observer's own lock, because notifications from two threads can
   *     arrive out of order
   */
  void resourceChanged(String id, Supplier<Optional<ResourceDefinition>> current);
}
