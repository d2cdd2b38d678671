/**
 * {@code pk resource} and {@code pk job}: explain, move, stop, start, change and repair resources
 * and jobs. Begin at {@code ResourceCommand} or {@code JobCommand}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.cli.resource;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
