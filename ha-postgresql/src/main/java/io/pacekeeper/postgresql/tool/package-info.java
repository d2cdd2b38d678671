/**
 * The client of {@code pk} and the web page: documents, roles, and the settings of the server.
 *
 * <p>Internal: not for applications; may change in any release.
 */
@NullMarked
@ToolApi
package io.pacekeeper.postgresql.tool;

import io.pacekeeper.api.ToolApi;
import org.jspecify.annotations.NullMarked;
