/**
 * Connects tools such as {@code pk} and the web page to a cluster in any kind of store. Begin at
 * {@link io.pacekeeper.store.StoreProvider}, which the module of each store implements.
 *
 * <p>Internal: not for applications; may change in any release.
 */
@NullMarked
@ToolApi
package io.pacekeeper.store;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
