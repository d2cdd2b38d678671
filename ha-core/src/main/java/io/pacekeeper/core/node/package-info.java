/**
 * Derives the state of each node from the cluster's documents: whether it takes part, and which
 * resources are or could be active on it. The DC decides from this state, and the status shows it.
 * Begin at {@code NodeReading}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.node;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
