/**
 * A ZooKeeper server in the JVM, for demos and tests. Not for production. Begin at {@link
 * io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper}.
 */
@NullMarked
package io.pacekeeper.zookeeper.embedded;

import org.jspecify.annotations.NullMarked;
