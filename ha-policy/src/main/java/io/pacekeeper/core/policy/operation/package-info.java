/**
 * Evaluates the definition of a resource for one node and one time: its parameters, the settings of
 * its operations, and the digests that reveal a change of either. Begin at {@code Operations}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.policy.operation;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
