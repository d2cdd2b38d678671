/**
 * A cluster of one node, whose ZooKeeper server runs in its JVM and keeps its data in a folder.
 * Begin at {@code StandaloneStore}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.zookeeper.standalone;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
