/**
 * Chooses which declarations the cluster follows when its nodes run different releases of an
 * application. Begin at {@code InForce}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.release;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
