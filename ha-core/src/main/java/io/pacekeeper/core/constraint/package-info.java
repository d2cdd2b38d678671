/**
 * The graph of all constraints that currently apply, and the kinds of constraints that only
 * administrators can create. Begin at {@code ConstraintGraph}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.constraint;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
