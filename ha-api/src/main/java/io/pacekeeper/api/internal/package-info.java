/**
 * Internal types that the API shares with the other modules of Pacekeeper. Applications do not need
 * them, and they can change in any version.
 */
@NullMarked
@ToolApi
package io.pacekeeper.api.internal;

import org.jspecify.annotations.NullMarked;
