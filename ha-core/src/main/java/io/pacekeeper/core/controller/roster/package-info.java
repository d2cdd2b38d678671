/**
 * Decides which absent nodes the cluster still expects, and which it can forget. Begin at {@code
 * NodeForgetting}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.controller.roster;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
