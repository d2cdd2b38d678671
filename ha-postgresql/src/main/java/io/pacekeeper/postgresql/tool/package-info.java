/**
 * Gives {@code pk} and the web page access to a cluster in PostgreSQL: its documents, its roles,
 * and the settings of the server. Begin at {@code PostgresClient}.
 *
 * <p>Internal: not for applications; may change in any release.
 */
@NullMarked
@ToolApi
package io.pacekeeper.postgresql.tool;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
