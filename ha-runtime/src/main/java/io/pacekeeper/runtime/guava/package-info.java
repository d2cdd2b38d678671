/** Runs Guava's services as resources. */
@NullMarked
package io.pacekeeper.runtime.guava;

import org.jspecify.annotations.NullMarked;
