/**
 * Creates the resources of the working set: the configured ones, and those that appear only in the
 * history of operations. Begin at {@code ResourceFactory}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.core.policy.resource;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
