/**
 * Implements the cluster's store on ZooKeeper: transactions, reads and watches of documents. Begin
 * at {@code ZooKeeperLayer}.
 *
 * <p>Internal: not for applications; may change in any release.
 */
@NullMarked
@ToolApi
package io.pacekeeper.zookeeper.store;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
