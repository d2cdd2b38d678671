package io.pacekeeper.store;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.store.json.UnknownFields;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A kind of store, such as ZooKeeper or PostgreSQL, as the tools and the Spring Boot starter see
 * it. A module offers a provider through {@link java.util.ServiceLoader}. Each method throws an
 * {@link IllegalArgumentException} for a setting that the store does not understand.
 */
public interface StoreProvider {
  /** Returns the scheme of this store's addresses: the part before {@code ://}. */
  String scheme();

  /** Returns whether a cluster that is created without credentials is open to everybody. */
  default boolean hasOpenClusters() {
    return true;
  }

  /** Checks the settings without connecting. */
  void check(StoreSettings settings);

  /**
   * Connects to a cluster.
   *
   * @param create whether to prepare the store for the cluster if it does not exist yet
   * @throws io.pacekeeper.api.HaException if the store or the cluster cannot be reached in time
   */
  ClusterClient connect(StoreSettings settings, boolean create);

  /**
   * Returns whether the store has a place for the named cluster. Changes nothing.
   *
   * @throws io.pacekeeper.api.HaException if it has none, and {@link #connect} could not create one
   */
  default boolean exists(StoreSettings settings) {
    return true;
  }

  /**
   * Checks, without connecting, whether a transaction fits within the store's size limit.
   *
   * @param fields the fields that a newer Pacekeeper has added to the transaction's documents
   * @param users how many users have a role in the cluster
   * @throws IllegalArgumentException if the transaction is too large; the message gives the remedy
   */
  default void checkSize(
      StoreSettings settings,
      Transaction commit,
      Map<DocumentKey, UnknownFields> fields,
      int users) {}

  /** Connects a visitor of the page, or returns null if the store refuses the login outright. */
  default @Nullable ClusterClient logIn(StoreSettings settings) {
    return connect(settings, false);
  }

  /** Returns whether a cluster is a single node, which has a default name and runs the store. */
  default boolean isStandalone() {
    return false;
  }

  /** Returns a builder of a node of the cluster. */
  NodeBuilder<?> node(NodeConnection connection);
}
