/**
 * The first stage of a decision. It builds the working set with the nodes, the resources and their
 * state. Begin at {@code Unpacking}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.policy.unpack;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
