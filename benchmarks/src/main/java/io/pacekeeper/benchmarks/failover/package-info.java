/**
 * Measures how long services are down when a node dies or leaves, and the load on the store.
 * Pacekeeper and other libraries run on real JVMs, in one run. Begin at {@code FailoverBenchmark}.
 */
@NullMarked
package io.pacekeeper.benchmarks.failover;

import org.jspecify.annotations.NullMarked;
