/**
 * Assembles the controller of one node from its parts. Begin at {@link
 * io.pacekeeper.core.controller.engine.Controller}, which takes inputs and returns effects.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.controller.engine;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
