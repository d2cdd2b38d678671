/**
 * Turns reports, orders and events into the history of the cluster, which the DC writes. Begin at
 * {@code HistoryWriter}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.controller.history;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
