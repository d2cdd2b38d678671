/**
 * Makes this node a member of the cluster: it joins, renews its lease, reports its state, and
 * leaves. Begin at {@code Joining}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.controller.membership;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
