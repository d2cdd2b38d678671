/**
 * Measures the jobs of a Spring application while its database has trouble, with three schedulers.
 * Begin at {@code BadDays}.
 */
@NullMarked
package io.pacekeeper.benchmarks.days;

import org.jspecify.annotations.NullMarked;
