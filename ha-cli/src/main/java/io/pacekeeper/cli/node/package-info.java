/**
 * {@code pk node} and {@code pk maintenance}: set the standby, maintenance, attributes and capacity
 * of nodes. Begin at {@code NodeCommand}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.cli.node;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
