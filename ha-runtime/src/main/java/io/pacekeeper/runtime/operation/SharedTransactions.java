package io.pacekeeper.runtime.operation;

import java.sql.Connection;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * What a store in the application's database adds: checkpoints in the application's transactions.
 * Their values lie over those of the document, and an empty one removes its key. The store shows
 * both as one, and a write with a new token conflicts unless it has all of them.
 */
public interface SharedTransactions {
  /**
   * What a transaction sees.
   *
   * @param timeline differs on a replica that has become the primary
   */
  record Locked(Map<String, String> values, String timeline) {}

  /** Ties later transactions to the lease of this incarnation: whoever ends that, ends them. */
  void joined(String incarnation);

  /**
   * Keeps successors out until the transaction ends, and returns the values that it sees.
   *
   * @throws io.pacekeeper.api.CheckpointRefusedException if the token is outdated, or the database
   *     fails
   */
  Locked lock(Connection transaction, String instance, long token);

  /** Replaces the values that {@link #lock} has returned. */
  void replace(Connection transaction, String instance, long token, Map<String, String> values);

  /** Returns whether this node may have gone on after a promotion that has lost transactions. */
  boolean hasMetPromotion();

  /** Makes a transaction unable to commit. */
  void fail(Connection transaction);

  /**
   * Ends a transaction that still has the lock, and returns the committed values; nothing if they
   * are not known in time.
   */
  Optional<Map<String, String>> settle(String instance, long token, Duration timeout);

  /** Tries once to end a transaction that still has the lock. Does not block. */
  void end(String instance, long token);
}
