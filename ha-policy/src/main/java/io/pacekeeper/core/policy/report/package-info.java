/**
 * The text of {@code crm_simulate -S}. {@code SimulationText} prints the format; the other classes
 * describe a decision of the engine for it.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.policy.report;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
