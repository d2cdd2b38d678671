/**
 * Runs Guava's services as resources. Begin at {@link io.pacekeeper.runtime.guava.GuavaResource}.
 */
@NullMarked
package io.pacekeeper.runtime.guava;

import org.jspecify.annotations.NullMarked;
