/**
 * The cluster information base (CIB), which is the input of the scheduler. It merges the
 * declarations of all applications, applies the overrides of administrators, and adds the state of
 * each node. It makes no decisions. Begin at {@code CibAssembly}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.cib;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
