/**
 * Scheduled jobs. Begin with {@link io.pacekeeper.jobs.HaJob} or {@link io.pacekeeper.jobs.Job}.
 */
@NullMarked
package io.pacekeeper.jobs;

import org.jspecify.annotations.NullMarked;
