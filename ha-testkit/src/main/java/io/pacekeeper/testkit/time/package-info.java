/**
 * Real, virtual and skewed time for simulated clusters. Begin at {@code Timeline}.
 *
 * <p>Internal: not for applications; may change in any release.
 */
@NullMarked
@ToolApi
package io.pacekeeper.testkit.time;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
