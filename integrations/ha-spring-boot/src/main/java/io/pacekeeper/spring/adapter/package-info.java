/**
 * Runs the existing parts of an application as resources: beans with a life cycle, message
 * listeners, and roles of Spring Integration. A class that refers to an optional library is loaded
 * only if that library is present. Begin at {@code AdaptedResources}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.spring.adapter;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
