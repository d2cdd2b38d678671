/**
 * Measures scheduled jobs on real JVMs: under load, and under faults in comparison with ShedLock
 * and db-scheduler. Begin at {@code JobsBenchmark}.
 */
@NullMarked
package io.pacekeeper.benchmarks.jobs;

import org.jspecify.annotations.NullMarked;
