/**
 * A whole application without Spring: a primary with replicas, a service beside the primary, a
 * fencing device, meters and a client. Begin with {@code ReplicatedStore}.
 *
 * <p>To build your own copy, add the dependencies {@code ha-zookeeper}, {@code ha-micrometer} and
 * {@code micrometer-registry-prometheus}, and AssertJ for the tests. To try it out:
 *
 * <ul>
 *   <li>Before the first start, create an empty file named {@code entries} in one node's folder. If
 *       you create it later, run {@code pk resource restart store}.
 *   <li>Read a node's data at the HTTP path {@code /entries}.
 *   <li>To make an instance fail, create the file {@code sick} in its folder.
 * </ul>
 */
@NullMarked
package io.pacekeeper.examples.store;

import org.jspecify.annotations.NullMarked;
