/**
 * Measures the health of this process: how full its heap is, the load of its host, and whether a
 * CPU limit throttles it. Begin at {@code HealthGauges}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.runtime.health;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
