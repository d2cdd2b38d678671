/** Runs the programs of fencing devices, alerts and agents. Begin at {@code ProgramExecution}. */
@NullMarked
@ToolApi
package io.pacekeeper.api.internal.process;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
