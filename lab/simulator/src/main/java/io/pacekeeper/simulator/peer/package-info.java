/**
 * Simulates clusters whose nodes keep each other's leases alive, and checks the rules for their
 * promises. Begin at {@code PeerHistory}.
 */
@NullMarked
package io.pacekeeper.simulator.peer;

import org.jspecify.annotations.NullMarked;
