/**
 * {@code pk status} and {@code pk history}: show the state of the cluster and its past events.
 * Begin at {@code StatusCommand}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.cli.status;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
