/** What the cluster keeps of a job: its last run and its next. */
@NullMarked
package io.pacekeeper.jobs.status;

import org.jspecify.annotations.NullMarked;
