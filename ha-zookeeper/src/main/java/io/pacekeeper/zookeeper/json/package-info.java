/**
 * Splits the JSON of documents that are too large for one znode. Begin at {@code DocumentChunks}.
 *
 * <p>Internal: not for applications; may change in any release.
 */
@NullMarked
@ToolApi
package io.pacekeeper.zookeeper.json;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
