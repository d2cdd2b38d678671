/**
 * A cluster in a PostgreSQL database. {@link io.pacekeeper.postgresql.PostgresNode} joins it, and
 * {@link io.pacekeeper.postgresql.PostgresCluster} administers it from outside.
 */
@NullMarked
package io.pacekeeper.postgresql;

import org.jspecify.annotations.NullMarked;
