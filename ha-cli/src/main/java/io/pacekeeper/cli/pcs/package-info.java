/** What lets {@code pk} take the command lines of {@code pcs}. */
@NullMarked
@ToolApi
package io.pacekeeper.cli.pcs;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
