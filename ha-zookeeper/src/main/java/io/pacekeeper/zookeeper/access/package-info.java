/**
 * Decides which role may read and write each znode, and lets a client prove its identity. Begin at
 * {@code AccessLists}.
 *
 * <p>Internal: not for applications; may change in any release.
 */
@NullMarked
@ToolApi
package io.pacekeeper.zookeeper.access;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
