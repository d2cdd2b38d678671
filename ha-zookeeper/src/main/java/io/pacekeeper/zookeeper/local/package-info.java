/**
 * A ZooKeeper server and its network in this JVM, for the test kit. Begin at {@code
 * LocalZooKeeper}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.zookeeper.local;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
