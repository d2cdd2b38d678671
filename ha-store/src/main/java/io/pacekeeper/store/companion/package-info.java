/**
 * What the companions of all stores share.
 *
 * <p>Internal: not for applications; may change in any release.
 */
@NullMarked
@ToolApi
package io.pacekeeper.store.companion;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
