/**
 * Lets a companion report the death of its node's JVM in ZooKeeper. Begin at {@code
 * ZooKeeperDeathReporter}.
 *
 * <p>Internal: not for applications; may change in any release.
 */
@NullMarked
@ToolApi
package io.pacekeeper.zookeeper.companion;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
