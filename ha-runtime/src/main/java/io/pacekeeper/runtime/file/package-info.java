/**
 * Gives nodes and tools access to their host: {@code LocalHost} finds its name, {@code LocalUser}
 * names the user, {@code TextFile} reads text files, and {@code NodeFiles} names the files of a
 * node.
 */
@NullMarked
@ToolApi
package io.pacekeeper.runtime.file;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
