/**
 * Simulates random histories of clusters with many kinds of resources, and checks that no resource
 * disturbs the others without need. Begin at {@code WideHistory}.
 */
@NullMarked
package io.pacekeeper.simulator.neighbour;

import org.jspecify.annotations.NullMarked;
