/**
 * The command {@code lab/costs}, which compares what the same incidents cost on two builds. Begin
 * at {@code CompareCosts}.
 *
 * <p>This package runs without the product, and starts a JVM for each build that plays.
 */
@NullMarked
package io.pacekeeper.simulator.costs;

import org.jspecify.annotations.NullMarked;
