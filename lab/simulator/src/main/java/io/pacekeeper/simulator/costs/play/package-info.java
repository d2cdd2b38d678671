/**
 * Plays a draw on a test cluster. Begin at {@code Play}.
 *
 * <p>This package is compiled against each build that is compared, so it uses only what the public
 * API and the test kit had in 0.7.0.
 */
@NullMarked
package io.pacekeeper.simulator.costs.play;

import org.jspecify.annotations.NullMarked;
