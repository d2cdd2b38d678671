package io.pacekeeper.runtime;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.ToolApi;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.Transaction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A node's connection to the store of its cluster. {@code ha-zookeeper} implements it for
 * ZooKeeper, {@code ha-testkit} in memory.
 *
 * <p>The store must provide linearizable and durable writes, atomic transactions, and ephemeral
 * documents that disappear with their session. Notifications of changes may be late or get lost.
 */
@ToolApi
public interface ClusterLayer extends AutoCloseable {
  /**
   * Connects in the background, and retries until it succeeds. Called once.
   *
   * @param mailbox receives inputs for the controller; may be called on any thread and never blocks
   */
  void start(Consumer<? super Input.FromLayer> mailbox);

  /**
   * Sets who is told if the layer cannot repair itself, so that only a restart helps. Called before
   * {@link #start}.
   *
   * @param listener receives a cause whose message calls the node "it"; never blocks
   */
  default void whenBroken(Consumer<? super HaException> listener) {}

  /**
   * Executes a request of the controller without blocking. The requests of a session take effect in
   * order. Each one is answered exactly once, even after a disconnect.
   */
  void execute(Effect.ToLayer effect);

  /**
   * Returns whether commits compare their {@linkplain Transaction#leases leases}. If not, the
   * cluster stays at a feature set in which no lease is deleted.
   */
  default boolean comparesLeases() {
    return false;
  }

  /**
   * Prepares a write of this transaction without sending it, so that the JVM has loaded and
   * compiled the code before the first real one. May be called on any thread.
   */
  default void rehearse(Transaction transaction) {}

  /**
   * Proves that this JVM knows the secret that protects the cluster, without blocking.
   *
   * @param mailbox receives the answer once, possibly on another thread
   */
  default void prove(Effect.Prove question, Consumer<? super Input.Proved> mailbox) {
    mailbox.accept(
        new Input.Proved(question.request(), false, "its cluster is not protected by anything"));
  }

  /**
   * Returns why there is no connection, as a sentence about the node that calls it "it"; null if
   * there is one, or nothing is known. May try to connect, which takes a few seconds at most.
   */
  default @Nullable String whyDisconnected() {
    return null;
  }

  /** Returns the same from memory, as it was found some seconds ago. Never blocks. */
  default @Nullable String connectionProblem() {
    return null;
  }

  /**
   * Ends the session, which removes its ephemeral documents. Blocks for a few seconds at most.
   * Closing again has no effect.
   */
  @Override
  void close();
}
