/** The graph of all constraints in force, and the forms that only administrators can make. */
@NullMarked
@ToolApi
package io.pacekeeper.core.constraint;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
