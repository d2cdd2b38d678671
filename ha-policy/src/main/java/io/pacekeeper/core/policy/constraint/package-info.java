/**
 * Reads the configured constraints into the working set. It resolves names, splits sets and tags,
 * and evaluates rules on each node. The result is preferences for nodes, colocations of two
 * resources, orderings of two actions, and the effects of tickets that are not granted. Begin at
 * {@code Constraints}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.policy.constraint;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
