/**
 * {@code pk simulate}: shows what the scheduler would decide for a live cluster, a saved input or a
 * Pacemaker CIB. Begin at {@code SimulateCommand}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.cli.simulate;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
