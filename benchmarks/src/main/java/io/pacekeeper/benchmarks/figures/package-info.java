/** Runs a part of each benchmark, for the headline figures and the targets. */
@NullMarked
package io.pacekeeper.benchmarks.figures;

import org.jspecify.annotations.NullMarked;
