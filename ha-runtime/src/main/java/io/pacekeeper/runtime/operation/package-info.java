/**
 * Calls the code of resources to start, stop, promote, demote and monitor them. {@link
 * io.pacekeeper.runtime.operation.ThreadedOperationRunner} runs each operation on a thread, if the
 * node's lease allows it.
 */
@NullMarked
@ToolApi
package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
