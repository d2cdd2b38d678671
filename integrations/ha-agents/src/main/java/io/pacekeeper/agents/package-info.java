/** Runs what Pacemaker runs: OCF resource agents, systemd units and fence agents. */
@NullMarked
package io.pacekeeper.agents;

import org.jspecify.annotations.NullMarked;
