/** Runs a part of each benchmark, to measure the headline figures. Begin at {@code Figures}. */
@NullMarked
package io.pacekeeper.benchmarks.figures;

import org.jspecify.annotations.NullMarked;
