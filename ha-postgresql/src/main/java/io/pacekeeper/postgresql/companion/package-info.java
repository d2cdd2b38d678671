/**
 * The companion's connection to PostgreSQL.
 *
 * <p>Internal: not for applications; may change in any release.
 */
@NullMarked
@ToolApi
package io.pacekeeper.postgresql.companion;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
