/** {@code pk status} and {@code pk history}: the state of the cluster, and its past events. */
@NullMarked
@ToolApi
package io.pacekeeper.cli.status;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
