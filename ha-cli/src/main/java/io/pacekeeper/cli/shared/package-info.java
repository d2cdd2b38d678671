/**
 * The parts that commands of several packages share: the connection to a cluster, credentials,
 * claims, and lookups by name. Begin at {@code RootCommand}.
 */
@NullMarked
@ToolApi
package io.pacekeeper.cli.shared;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
