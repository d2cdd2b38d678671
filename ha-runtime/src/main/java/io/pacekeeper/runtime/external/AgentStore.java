package io.pacekeeper.runtime.external;

import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.status.ClusterView;

/**
 * The cluster's store, for the agents of one node. A call that cannot be answered within a few
 * seconds throws a {@link io.pacekeeper.api.HaException}.
 */
public interface AgentStore {
  /** Returns the incarnation as which the node has joined last; empty before that. */
  String incarnation();

  /** Reads the cluster. */
  ClusterView read();

  /**
   * Writes all of a transaction, or returns false because somebody else was first.
   *
   * @throws IllegalStateException if the store refuses it, so that waiting does not help
   */
  boolean commit(Transaction transaction);
}
