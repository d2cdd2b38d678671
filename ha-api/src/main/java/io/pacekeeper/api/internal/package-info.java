/**
 * What the API and the other modules of Pacekeeper share. Applications do not need it, and it can
 * change in any version.
 */
@NullMarked
@ToolApi
package io.pacekeeper.api.internal;

import org.jspecify.annotations.NullMarked;
