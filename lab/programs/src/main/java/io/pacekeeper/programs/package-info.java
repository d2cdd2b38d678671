/**
 * Runs the JVMs and installed programs that the tests of several modules need. Begin at {@code
 * ChildJvm}.
 */
@NullMarked
package io.pacekeeper.programs;

import org.jspecify.annotations.NullMarked;
