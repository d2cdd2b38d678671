/** Reads the annotations of a class, for services and for jobs. Applications do not need it. */
@NullMarked
@ToolApi
package io.pacekeeper.api.internal.reflect;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
