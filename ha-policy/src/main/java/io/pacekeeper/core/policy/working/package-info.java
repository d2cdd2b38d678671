/**
 * The mutable objects that the stages of the policy engine read and change one after another. They
 * belong to one decision and one thread. Nodes have consecutive indexes in the order of their
 * names, so that data for each node fits in an array. Begin at {@code WorkingSet}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.policy.working;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
