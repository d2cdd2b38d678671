package io.pacekeeper.api;

/**
 * Learns when one resource becomes active on this node, changes its role, and is not active any
 * more. {@link HaNode#addListener(String, ResourceListener)} registers it.
 *
 * <pre>{@code
 * node.addListener("ledger", new ResourceListener() {
 *   public void started(Activation activation) {
 *     gauge.set(1);
 *   }
 *
 *   public void stopped(Activation activation) {
 *     gauge.set(0);
 *   }
 * });
 * }</pre>
 *
 * <p>All listeners of a node are called on one thread, which only listeners use. So calls never
 * overlap, and for each activation {@link #started} comes first and {@link #stopped} last, exactly
 * once. A listener that falls behind is not told of activations that have ended meanwhile.
 * Exceptions are logged and otherwise ignored.
 *
 * <p>The cluster does not wait for listeners: when {@link #stopped} is called, another node may
 * have started the resource already. Work that only one node may do belongs in the resource itself,
 * or must check {@link Activation#isValid}.
 */
public interface ResourceListener {
  /**
   * The resource has started on this node. Also called if the resource is already active when the
   * listener is added.
   */
  default void started(Activation activation) {}

  /**
   * The resource was promoted or demoted.
   *
   * @param activation the activation of the promotion or, after a demotion, that of the start
   */
  default void roleChanged(Activation activation) {}

  /**
   * The resource is no longer allowed to be active here: its stop was ordered, or the node has lost
   * its lease.
   *
   * @param activation the one that {@link #started} was called with
   */
  default void stopped(Activation activation) {}
}
