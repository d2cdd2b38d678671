/**
 * Records which resources have run on a node, and when. The record is for people; no decision
 * depends on it. Begin at {@code ActivationLog}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.activations;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
