/** Runs the programs of fencing devices, alerts and agents. Begin at {@code ProgramRun}. */
@NullMarked
@ToolApi
package io.pacekeeper.api.process;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
