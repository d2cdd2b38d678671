/**
 * What the DC, or a candidate, knows of the other nodes.
 *
 * <p>It takes their member documents, leases and reports, and this node's clock. It returns the
 * state of each node, and for how long its lease has not changed. It writes no document. Begin at
 * {@code NodeTracker}, and then read {@code LeaseObservations}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.controller.dc.nodes;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
