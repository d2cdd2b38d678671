/**
 * Stands in for the tools of Pacemaker that agents call, such as {@code crm_attribute}. Begin at
 * {@code ClusterTools}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.agents.tools;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
