/** Answers the tools of Pacemaker that agents call, such as {@code crm_attribute}. */
@NullMarked
@ToolApi
package io.pacekeeper.agents.tools;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
