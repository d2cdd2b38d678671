/**
 * Reads and writes the cluster's documents as JSON. Begin at {@code DocumentFormat}.
 *
 * <p>Internal: not for applications; may change in any release.
 */
@NullMarked
@ToolApi
package io.pacekeeper.store.json;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
