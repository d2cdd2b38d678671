/**
 * The documents in the cluster's store, as immutable values. Their classes say what they mean, who
 * may write them, and how they are compared. The code of the stores encodes them, not this package.
 * Begin at {@code DocumentKey}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.document;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
