/**
 * How tools such as {@code pk} and the web page reach a cluster, whatever store it lives in. A
 * store's module offers a {@link io.pacekeeper.store.StoreProvider}.
 *
 * <p>Internal: not for applications; may change in any release.
 */
@NullMarked
@ToolApi
package io.pacekeeper.store;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
