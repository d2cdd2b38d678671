/**
 * A whole application without Spring: a primary with replicas, a service beside the primary, a
 * fencing device, meters and a client. Begin with {@code ReplicatedStore}.
 *
 * <p>To build your own copy, add {@code ha-zookeeper}, {@code ha-micrometer} and {@code
 * micrometer-registry-prometheus}, and AssertJ for the tests. Each node serves its data at {@code
 * /entries}. To make an instance fail, create the file {@code sick} in its folder. A new store
 * needs an empty file named {@code entries} in one node's folder. If the nodes are already running
 * when you create that file, run {@code pk resource restart store}.
 */
@NullMarked
package io.pacekeeper.examples.store;

import org.jspecify.annotations.NullMarked;
