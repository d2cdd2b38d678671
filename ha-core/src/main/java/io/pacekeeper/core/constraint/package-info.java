/** The constraints that only administrators can make: their text, and what they mean. */
@NullMarked
@ToolApi
package io.pacekeeper.core.constraint;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
