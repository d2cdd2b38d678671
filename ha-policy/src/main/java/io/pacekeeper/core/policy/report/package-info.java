/**
 * Prints a decision as {@code crm_simulate -S} does. Begin at {@code SimulationText}, which prints
 * the format; the other classes describe the parts of the decision for it.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.policy.report;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
