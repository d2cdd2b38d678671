/**
 * The logic for fencing devices: which device to call and when, what an answer means, and what to
 * store. It runs on the DC, and on a node that fences a lost DC. This package only computes values;
 * the runtime calls the devices. Begin at {@code FencingRequests}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.fencing;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
