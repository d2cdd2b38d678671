/**
 * Measures how large a cluster can be, with controllers in memory and the cost of their documents.
 * Begin at {@code SizeReport}.
 */
@NullMarked
package io.pacekeeper.benchmarks.size;

import org.jspecify.annotations.NullMarked;
