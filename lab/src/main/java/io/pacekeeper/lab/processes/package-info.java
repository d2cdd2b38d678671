/**
 * A node that runs in its own process, so that tests can kill or disturb it. Begin at {@code
 * EvidenceNode}.
 */
@NullMarked
package io.pacekeeper.lab.processes;

import org.jspecify.annotations.NullMarked;
