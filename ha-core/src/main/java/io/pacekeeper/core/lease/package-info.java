/**
 * The lease, which a node must hold in order to run resources. Begin at {@code HeldLease} for the
 * view of its holder, {@code LeaseObservation} for the view of other nodes, and {@code
 * DeathCertificate} for how a companion ends a lease. {@code docs/design/lease.md} has the proof.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.lease;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
