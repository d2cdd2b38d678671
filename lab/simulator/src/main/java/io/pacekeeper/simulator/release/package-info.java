/**
 * Simulates deployments in which any release of an application follows any other, and checks the
 * results. Begin at {@code ReleaseLife}.
 */
@NullMarked
package io.pacekeeper.simulator.release;

import org.jspecify.annotations.NullMarked;
