/** Simulated lives in which any release follows any other, and their judges. */
@NullMarked
package io.pacekeeper.simulator.release;

import org.jspecify.annotations.NullMarked;
