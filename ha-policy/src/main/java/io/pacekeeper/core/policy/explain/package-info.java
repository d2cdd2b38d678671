/** Explains in words why each resource runs where it does. Begin at {@code CibExplainer}. */
@NullMarked
@ToolApi
package io.pacekeeper.core.policy.explain;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
