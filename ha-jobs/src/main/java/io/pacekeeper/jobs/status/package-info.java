/**
 * The stored state of a job. {@link io.pacekeeper.jobs.status.JobStatus} has its last run and its
 * next due time, and {@link io.pacekeeper.jobs.status.JobLedger} has its recent runs and the due
 * times that have not succeeded.
 */
@NullMarked
package io.pacekeeper.jobs.status;

import org.jspecify.annotations.NullMarked;
