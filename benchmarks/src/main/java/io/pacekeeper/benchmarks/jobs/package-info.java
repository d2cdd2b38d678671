/** Scheduled jobs on real JVMs: through faults beside ShedLock and db-scheduler, and under load. */
@NullMarked
package io.pacekeeper.benchmarks.jobs;

import org.jspecify.annotations.NullMarked;
