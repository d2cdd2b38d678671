/**
 * The command line tool {@code pk}, with the commands that an operator of Pacemaker expects. The
 * packages below this one contain the commands. Begin at {@code Pk}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.cli;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
