/**
 * Simulates the life of a cluster that no administrator repairs, and compares it with a model of
 * what its users expect. Begin at {@code Life} and {@code Model}.
 */
@NullMarked
package io.pacekeeper.simulator.life;

import org.jspecify.annotations.NullMarked;
