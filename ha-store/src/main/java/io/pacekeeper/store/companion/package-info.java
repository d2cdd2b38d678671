/**
 * The code that the companions of all stores share. Begin at {@code CompanionClassPath}, which
 * finds the jars that a companion needs.
 *
 * <p>Internal: not for applications; may change in any release.
 */
@NullMarked
@ToolApi
package io.pacekeeper.store.companion;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
