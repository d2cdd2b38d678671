package io.pacekeeper.api;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Sees what a node does while it does it, for meters and traces. {@link HaNode#addObserver}
 * registers it. The module {@code ha-micrometer} has one for Micrometer.
 *
 * <p>The node waits for each call, so return at once. Exceptions are logged and otherwise ignored.
 * Use a {@link ClusterListener} for everything that may take time.
 */
public interface NodeObserver {
  /** How an operation ended. */
  enum Outcome {
    /** It succeeded. */
    SUCCESS,
    /** It threw an exception, or a monitor returned false. */
    FAILURE,
    /** It was interrupted, because it took too long or a stop had to begin. */
    INTERRUPTED,
    /** It was not called, because the node's lease was about to expire or had ended. */
    REFUSED
  }

  /** Called when an operation has returned, on the same thread. */
  @FunctionalInterface
  interface Running {
    /**
     * The operation has returned.
     *
     * @param thrown what it threw, or null
     */
    void ended(Outcome outcome, @Nullable Throwable thrown);
  }

  /**
   * An operation of a resource begins on this thread. A thread-local that is set here can be seen
   * in the resource's callback.
   *
   * @return what to call when it has returned, or null
   */
  default @Nullable Running begins(String resource, Operation operation) {
    return null;
  }

  /**
   * A run of a job begins on this thread. Its outcome is {@code INTERRUPTED} if the run gives up
   * because the cluster asked it to end. The outcome is never {@code REFUSED}.
   *
   * @return what to call when it has ended, or null
   */
  default @Nullable Running runBegins(String job) {
    return null;
  }

  /** This node has made a decision as the DC. Called on the thread that controls the node. */
  default void decided(Duration took) {}

  /**
   * A resource was added to this node or removed from it. Called on the thread that added or
   * removed it, or on a thread of the node if an administrator made the change.
   */
  default void resourcesChanged() {}
}
