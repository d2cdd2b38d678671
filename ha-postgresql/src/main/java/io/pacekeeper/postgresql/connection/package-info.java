/**
 * Connects to PostgreSQL. Each request is one message and one transaction, so that a frozen client
 * cannot leave a transaction open. Begin at {@code SqlConnection}.
 *
 * <p>Internal: not for applications; may change in any release.
 */
@NullMarked
@ToolApi
package io.pacekeeper.postgresql.connection;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
