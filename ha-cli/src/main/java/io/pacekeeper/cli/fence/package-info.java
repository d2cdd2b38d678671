/**
 * {@code pk fence} and {@code pk token}: fence nodes, confirm them dead by hand, and raise fencing
 * tokens after a restore. Begin at {@code FenceCommand}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.cli.fence;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
