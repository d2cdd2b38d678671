/**
 * Runs the same agents as Pacemaker. Begin at {@link io.pacekeeper.agents.OcfAgent} for an OCF
 * resource agent, {@link io.pacekeeper.agents.SystemdUnit} for a systemd unit, or {@link
 * io.pacekeeper.agents.FenceAgent} for a fence agent.
 */
@NullMarked
package io.pacekeeper.agents;

import org.jspecify.annotations.NullMarked;
