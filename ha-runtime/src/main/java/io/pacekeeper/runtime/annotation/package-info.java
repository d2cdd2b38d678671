/**
 * Reads the annotations of {@code io.pacekeeper.api.annotation}. {@link
 * io.pacekeeper.runtime.annotation.AnnotatedResource} converts an annotated object to a resource.
 */
@NullMarked
@ToolApi
package io.pacekeeper.runtime.annotation;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
