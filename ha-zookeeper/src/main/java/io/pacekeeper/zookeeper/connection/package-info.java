/**
 * The location of a cluster in ZooKeeper, and the sessions that connect to it.
 *
 * <p>Internal: not for applications; may change in any release.
 */
@NullMarked
@ToolApi
package io.pacekeeper.zookeeper.connection;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
