/**
 * Creates the actions that bring each resource from its present role to its future one. It also
 * creates recurring actions, probes, fencing, shutdowns, and the orderings that do not come from a
 * constraint. Begin at {@code ActionCreation}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.policy.action;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
