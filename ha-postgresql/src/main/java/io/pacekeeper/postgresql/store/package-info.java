/**
 * The cluster layer on PostgreSQL: sessions, documents, notifications and shared transactions.
 *
 * <p>Internal: not for applications; may change in any release.
 */
@NullMarked
@ToolApi
package io.pacekeeper.postgresql.store;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
