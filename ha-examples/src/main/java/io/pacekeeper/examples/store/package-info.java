/**
 * A whole application without Spring: a primary with replicas, a service beside the primary, a
 * fencing device, meters and a client. Begin with {@code ReplicatedStore}.
 *
 * <p>A copy of it needs {@code ha-zookeeper}, {@code ha-micrometer} and {@code
 * micrometer-registry-prometheus}, and its tests need AssertJ. Each node serves its data at {@code
 * /entries}. To make an instance fail, create the file {@code sick} in its folder. If you create
 * the first {@code entries} while the nodes run, run {@code pk resource restart store}.
 */
@NullMarked
package io.pacekeeper.examples.store;

import org.jspecify.annotations.NullMarked;
