/**
 * Saves a whole cluster to a file, and restores it into a store of any kind. Begin at {@code
 * Backup} or {@code Restoration}.
 *
 * <p>Internal: not for applications; may change in any release.
 */
@NullMarked
@ToolApi
package io.pacekeeper.store.backup;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
