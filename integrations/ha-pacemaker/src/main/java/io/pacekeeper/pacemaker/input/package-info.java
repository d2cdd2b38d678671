/** Reads input files that may be compressed or inside an archive. Begin at {@code PlainInput}. */
@NullMarked
@ToolApi
package io.pacekeeper.pacemaker.input;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
