/**
 * The types that applications use: a {@link io.pacekeeper.api.HaNode} takes part in a cluster, and
 * a {@link io.pacekeeper.api.Resource} is a service that the cluster keeps active on one of its
 * nodes.
 *
 * <pre>{@code
 * Resource ledger =
 *     Resource.whileRunning("ledger", activation -> {
 *       while (!Thread.interrupted()) {
 *         postNextEntry(activation.fencingToken());
 *       }
 *     }).build();
 *
 * HaNode node =
 *     ZooKeeperNode.builder("zk1:2181,zk2:2181,zk3:2181")
 *         .cluster("shop")
 *         .node("node1")
 *         .resource(ledger)
 *         .join();
 * }</pre>
 *
 * <p>On PostgreSQL, use {@code PostgresNode} in place of {@code ZooKeeperNode}. Classes can also be
 * declared as resources by the annotations in {@code io.pacekeeper.api.annotation}. This package
 * depends only on the JDK and JSpecify.
 *
 * <p>A node logs through SLF4J, and the names of Pacekeeper's loggers begin with {@code
 * io.pacekeeper}.
 */
@NullMarked
package io.pacekeeper.api;

import org.jspecify.annotations.NullMarked;
