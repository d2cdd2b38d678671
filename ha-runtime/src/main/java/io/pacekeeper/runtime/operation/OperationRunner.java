package io.pacekeeper.runtime.operation;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import java.util.function.Consumer;

/** Runs the operations of resources, without blocking the loop. */
public interface OperationRunner {
  /**
   * Starts an operation if the node's lease still allows it, and posts the result. Returns
   * immediately. The controller never runs two operations of a resource at the same time, unless it
   * has {@linkplain #giveUp given up} the first.
   */
  void run(Effect.RunOperation operation, Consumer<? super Input> mailbox);

  /** Interrupts an operation if it is still running. */
  void interrupt(long id);

  /**
   * Interrupts an operation. The default implementation just calls {@link #interrupt(long)}. An
   * override can use the stop timeout in the argument to tell an interrupted start how much time it
   * has left.
   */
  default void interrupt(Effect.InterruptOperation interruption) {
    interrupt(interruption.id());
  }

  /** Lets a monitor that ignores its interrupt run on, without holding up other operations. */
  default void giveUp(long id) {}

  /**
   * Posts {@code OperationBegun} as soon as an operation has begun, unless it returns first.
   * Returns immediately.
   */
  void askBegun(long id, Consumer<? super Input> mailbox);

  /**
   * Checks that the operation threads work: the next thread that takes a task posts an answer to
   * this question. Returns immediately. Replaces an earlier question that has no answer yet.
   */
  void ask(long question, Consumer<? super Input> mailbox);

  /** Ends the permission of a resource to be active. */
  void revoke(Effect.RevokeActivation revocation);

  /** Passes on news of checkpoints. Returns immediately. */
  void tell(Effect.OfCheckpoints news);

  /** Passes on news for a job, if this runner has any. Returns immediately. */
  default void tellJob(Effect.ToJob news) {}
}
