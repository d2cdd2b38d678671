package io.pacekeeper.api;

import org.jspecify.annotations.Nullable;

/**
 * Starts, stops and monitors a resource on a node. See {@link Resource} for simpler ways to run
 * code.
 *
 * <p>Each activation has its own agent. Pacekeeper never calls two methods of an agent at the same
 * time, and the effects of one call are visible to the next, even on another thread. A method fails
 * if it throws an exception or exceeds its timeout. After a timeout the thread is interrupted, and
 * the cluster assumes that the method is still working until it returns.
 *
 * <p>There is one exception. If {@link #monitor} ignores its interrupt for the timeout of the stop,
 * or while the lease is ending, the node gives the monitor up. The node then calls {@link #demote}
 * and {@link #stop} while the monitor still runs, and may start the resource again. So a monitor
 * must only read, and must share no lock with those methods.
 */
public interface ResourceAgent {
  /**
   * Starts the resource, and returns when it is active.
   *
   * @param activation the permission to be active
   * @throws Exception if the resource could not be started; {@link #stop} is called afterwards
   */
  void start(Activation activation) throws Exception;

  /**
   * Stops the resource, and returns when it is inactive. Must succeed if there is nothing to stop,
   * because it is also called after a failed or interrupted start.
   *
   * @throws Exception if the resource may still be active; by default the cluster then fences the
   *     node, which halts its JVM
   */
  void stop() throws Exception;

  /**
   * Promotes the active instance, and returns when that is done.
   *
   * @param activation the permission to be promoted, with its own fencing token
   * @throws Exception if the instance could not be promoted
   */
  default void promote(Activation activation) throws Exception {
    throw new UnsupportedOperationException(
        activation.resource() + " is promotable, but its agent does not implement promote");
  }

  /**
   * Demotes the instance, and returns when that is done. Must succeed if the instance is not
   * promoted. A promoted instance is demoted before it is stopped.
   *
   * @throws Exception if the instance may still be promoted; the cluster then stops it
   */
  default void demote() throws Exception {}

  /**
   * Returns whether the active resource works. Default true.
   *
   * @throws Exception if the resource does not work, or if that is not known
   */
  default boolean monitor() throws Exception {
    return true;
  }

  /**
   * Returns the state to take along to another node. Called before {@link #stop} when a healthy
   * {@linkplain Resource.Builder#migratable migratable} resource moves. The state must not change
   * after this call, so stop accepting work first.
   *
   * @return at most 64 KiB; or null, the default, for an ordinary start on the other node
   * @throws Exception if there is no state to take along; this counts as a failure, and the
   *     resource moves without its state
   */
  default byte @Nullable [] migrateTo() throws Exception {
    return null;
  }

  /**
   * Starts the resource with the state that its previous activation returned from {@link
   * #migrateTo}. Called instead of {@link #start}, after the resource has stopped on the other
   * node. By default it ignores the state and calls {@code start}.
   *
   * @throws Exception if the resource could not be started; it is then stopped, and started without
   *     the state
   */
  default void migrateFrom(Activation activation, byte[] state) throws Exception {
    start(activation);
  }

  /**
   * Tells the active instance of a clone {@linkplain Resource.Builder#notifications with
   * notifications} what happens to the clone's instances. An instance that has just started is
   * first told about all instances that are started or promoted.
   *
   * @throws Exception for any reason; it is logged, and the cluster goes on
   */
  default void notified(Notification notification) throws Exception {}

  /**
   * Begins the work of the active resource now, because an administrator has {@linkplain
   * io.pacekeeper.api.admin.ClusterAdmin#trigger asked for it}. Must return within 20 seconds, as
   * soon as the work has begun.
   *
   * @throws Exception if the work cannot begin; the administrator is told, and this does not count
   *     as a failure of the resource
   */
  default void trigger() throws Exception {
    throw new HaException("it has nothing to trigger: name a job");
  }
}
