package io.pacekeeper.api.internal;

import io.pacekeeper.api.NodeObserver;
import io.pacekeeper.api.ResourceDefinition;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * An observer that learns which resource the application has added or removed, so that it need not
 * read all of them. Only the changes of administrators reach its {@link #resourcesChanged}.
 */
public interface ResourceObserver extends NodeObserver {
  /**
   * The application has added or removed a resource on this thread.
   *
   * @param current returns the resource as the node has it now. Call it under the observer's own
   *     lock, because the calls of two threads can overtake each other
   */
  void resourceChanged(String id, Supplier<Optional<ResourceDefinition>> current);
}
