/** Histories of clusters whose nodes keep each other's leases, and the rules of promises. */
@NullMarked
package io.pacekeeper.simulator.peer;

import org.jspecify.annotations.NullMarked;
