/**
 * Connects to ZooKeeper, keeps the sessions, and knows the paths of a cluster's znodes. Begin at
 * {@code ZooKeeperConnection}.
 *
 * <p>Internal: not for applications; may change in any release.
 */
@NullMarked
@ToolApi
package io.pacekeeper.zookeeper.connection;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
