/**
 * Reads the annotations on the classes of services and jobs. Applications do not need this package.
 */
@NullMarked
@ToolApi
package io.pacekeeper.api.internal.reflect;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
