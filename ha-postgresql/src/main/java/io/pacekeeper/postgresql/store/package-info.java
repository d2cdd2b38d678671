/**
 * Implements the cluster's store on PostgreSQL: sessions, documents, notifications, and
 * transactions that are shared with the application. Begin at {@code PostgresLayer}.
 *
 * <p>Internal: not for applications; may change in any release.
 */
@NullMarked
@ToolApi
package io.pacekeeper.postgresql.store;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
