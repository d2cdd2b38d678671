package io.pacekeeper.store;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.store.json.UnknownFields;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A kind of store, as the tools and the Spring Boot starter see it. A module offers one through
 * {@link java.util.ServiceLoader}. Each method throws an {@link IllegalArgumentException} for a
 * setting that the store does not understand.
 *
 * <p>Spring and {@code pk} get a node's builder from the provider, so there is one way to build a
 * node for either store. The starters and {@code ha-web} depend on {@code ha-zookeeper}, because
 * that is their default store.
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
   * Throws an {@link IllegalArgumentException} with the remedy if a commit is too large for the
   * store. Needs no connection.
   *
   * @param fields the unknown fields of its documents
   * @param users how many users have a role in the cluster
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
