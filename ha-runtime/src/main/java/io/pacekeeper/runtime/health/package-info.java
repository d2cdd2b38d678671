/**
 * Measures the health of this process: how full its heap is, and the load of its host. Begin at
 * {@code HealthGauges}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.runtime.health;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
