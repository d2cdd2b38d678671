/** How large a cluster can be: controllers in memory, and the cost of their documents. */
@NullMarked
package io.pacekeeper.benchmarks.size;

import org.jspecify.annotations.NullMarked;
