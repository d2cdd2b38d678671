/**
 * Measures how long services are down when hosts or the servers of the store fail. Begin at {@code
 * OutagesBenchmark}.
 */
@NullMarked
package io.pacekeeper.benchmarks.outages;

import org.jspecify.annotations.NullMarked;
