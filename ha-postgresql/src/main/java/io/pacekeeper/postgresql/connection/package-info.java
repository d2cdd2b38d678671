/**
 * Connects to PostgreSQL, and sends single statements that a frozen client cannot leave open.
 *
 * <p>Internal: not for applications; may change in any release.
 */
@NullMarked
@ToolApi
package io.pacekeeper.postgresql.connection;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
