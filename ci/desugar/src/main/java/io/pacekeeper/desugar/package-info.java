/**
 * A step of the build that replaces lambdas and the generated methods of records by ordinary code,
 * so that a JVM need not generate them while a node starts. Begin at {@link Desugar}.
 */
@NullMarked
package io.pacekeeper.desugar;

import org.jspecify.annotations.NullMarked;
