/**
 * Injects random faults and random commands of administrators into simulated clusters. Begin at
 * {@code Chaos}.
 */
@NullMarked
package io.pacekeeper.simulator.chaos;

import org.jspecify.annotations.NullMarked;
