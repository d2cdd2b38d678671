/**
 * Makes one node the DC. This code runs on every member.
 *
 * <p>It takes the term, the members and the observed leases. It writes a new term if the former DC
 * is gone, and tells the controller whether this node holds it. Begin at {@code Election}. {@code
 * LostDcFencing} has a lost DC fenced by a device first.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.controller.dc.election;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
