/**
 * What nodes and tools need of their host: its name, text files, and the names of their own files.
 */
@NullMarked
@ToolApi
package io.pacekeeper.runtime.file;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
