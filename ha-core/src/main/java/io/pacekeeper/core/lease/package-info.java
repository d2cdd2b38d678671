/**
 * The lease, which is a node's right to be active: how its holder and the others see it, and how a
 * companion ends it. {@code docs/decisions/0003-lease.md} has the proof.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.lease;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
