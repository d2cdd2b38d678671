/**
 * The DC's logic for fencing devices: it chooses which device to call and when, evaluates the
 * answer, and records it. This package only computes values; the runtime calls the devices. Begin
 * at {@code FencingRequests}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.fencing;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
