/**
 * Makes sure that a lost node runs nothing, before other nodes take over its resources.
 *
 * <p>The inputs are the state of the nodes, the fencing requests and the answers of devices. The
 * outputs are writes to the stored leases and fencing state, requests to call a device, and events
 * about the nodes. Begin at {@code Revocations} for leases, and at {@code FencingCoordinator} for
 * devices. The call itself is made by {@code ThreadedFencer} and {@code DeviceCalls} in {@code
 * ha-runtime}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.controller.dc.fencing;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
