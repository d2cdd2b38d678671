/** The jobs of a Spring application on bad days of its database, with three schedulers. */
@NullMarked
package io.pacekeeper.benchmarks.days;

import org.jspecify.annotations.NullMarked;
