package io.pacekeeper.api.admin;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * A change of the cluster that has not been made yet. It is immutable, and can be applied more than
 * once.
 *
 * <p>The methods below read the cluster, and block unless their name ends in {@code Async}. Use
 * only those in the callbacks of a service, and on threads that its stop waits for. They throw a
 * {@link io.pacekeeper.api.ChangeRefusedException} if the change is refused, and then nothing has
 * changed. After any other {@link io.pacekeeper.api.HaException}, such as for a timeout or an
 * interrupted thread, the message says what stays in force.
 */
public interface Change {
  /**
   * Returns what the cluster would start, stop, move or fence after this change, one line each. It
   * changes nothing.
   */
  List<String> preview();

  /**
   * Makes the change, and returns when no operation that it forbids can begin on any node. What
   * already runs may still be stopping: use {@link #applyAndWait} to wait for that.
   *
   * <p>A restart, a rebalance, a cleanup, a switchover and a move that is not sticky take several
   * steps, so they always wait: 20 seconds for the answers to a cleanup, and two minutes for each
   * other step. If a step fails or takes longer, it is withdrawn; a restart, and a start or stop
   * that has begun, go on.
   */
  Outcome apply();

  /**
   * Makes the change, and waits until the cluster has carried it out: until a resource has moved,
   * stopped or started, a node in standby is empty, or the nodes have confirmed a maintenance.
   * After any other change it waits until nothing at all starts or stops any more.
   *
   * @param timeout how long to wait for each step, and for the nodes to confirm
   */
  Outcome applyAndWait(Duration timeout);

  /**
   * Does what {@link #apply} does, on another thread, and returns at once. The stage fails with
   * what that method would throw. Cancelling it does not end the change. Changes that are under way
   * together have no order.
   */
  default CompletionStage<Outcome> applyAsync() {
    throw new UnsupportedOperationException("only the changes of Pacekeeper can do this");
  }

  /** Does what {@link #applyAndWait} does, and returns at once. See {@link #applyAsync}. */
  default CompletionStage<Outcome> applyAndWaitAsync(Duration timeout) {
    throw new UnsupportedOperationException("only the changes of Pacekeeper can do this");
  }

  /** What a change has done. */
  interface Outcome {
    /** Returns false if the cluster was like that already. */
    boolean changed();

    /** Returns what happened, in sentences for people. */
    List<String> messages();
  }

  /** A move of a resource, or of its promoted role. */
  interface Move extends Change {
    /** Returns a move that keeps the resource on its new node until it is cleared. */
    Change sticky();

    /** Returns a move that keeps the resource on its new node for this long. */
    Change sticky(Duration length);
  }

  /** A ban of a resource from a node. */
  interface Ban extends Change {
    /**
     * Returns a ban that ends by itself after this time. An earlier ban that lasts longer stays.
     */
    Change lasting(Duration length);
  }

  /**
   * One owner's hold on a state such as standby. The state lasts while anybody wants it, so one
   * owner cannot end what another still needs.
   */
  interface Hold extends Change {
    /**
     * Returns the hold with a reason, which the status shows: one line of 200 characters at most.
     */
    Hold because(String reason);

    /** Returns a hold that ends by itself after this time. */
    Hold lasting(Duration length);

    /** Returns the hold of another owner than the author of the change. */
    Hold ownedBy(String owner);
  }

  /**
   * The end of a {@link Hold}. By default it ends that of the author of the change. To give up a
   * resource, see {@link io.pacekeeper.api.HaNode#release} instead.
   */
  interface Release extends Change {
    /** Returns a change that ends the hold of this owner. */
    Change ownedBy(String owner);

    /** Returns a change that ends the holds of all owners. */
    Change ofEverybody();
  }

  /** A cleanup on all nodes that are online. */
  interface Cleanup extends Change {
    /** Returns a cleanup on this node only. */
    Change on(String node);
  }

  /**
   * A run of a job. {@link #apply} returns when it has begun, and for open due times when the job
   * has stored the request.
   *
   * <p>{@link #applyAndWait} returns when all these runs have succeeded, with their retries. If one
   * has not, it throws an {@link io.pacekeeper.api.HaException} with the cause. The runs go on
   * after its timeout. It needs {@code ha-jobs} on the class path.
   */
  interface Run extends Change {
    /** Returns the run for one open due time. It fails if that time is not open. */
    Change due(Instant dueTime);

    /** Returns the runs for all open due times, oldest first. It fails if there is none. */
    Change open();
  }

  /** A change of a ticket. */
  interface Ticket extends Change {
    /**
     * Returns a change that is made even if no resource needs the ticket, or if it fences nodes.
     */
    Change forced();
  }
}
