/**
 * Runs and administers clusters that keep their state in ZooKeeper.
 *
 * <p>Applications join a cluster with {@link io.pacekeeper.zookeeper.ZooKeeperNode}. Tools read and
 * change one with {@link io.pacekeeper.zookeeper.ZooKeeperCluster}.
 *
 * <p>All packages below this one except {@code embedded} are internal. Their types are public so
 * that Pacekeeper's own packages can use them, and may change in any release.
 */
@NullMarked
package io.pacekeeper.zookeeper;

import org.jspecify.annotations.NullMarked;
