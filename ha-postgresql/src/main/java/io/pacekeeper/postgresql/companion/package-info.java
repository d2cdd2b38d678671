/**
 * Lets a companion report the death of its node's JVM in PostgreSQL. Begin at {@code
 * PostgresDeathReporter}.
 *
 * <p>Internal: not for applications; may change in any release.
 */
@NullMarked
@ToolApi
package io.pacekeeper.postgresql.companion;

import io.pacekeeper.api.internal.ToolApi;
import org.jspecify.annotations.NullMarked;
