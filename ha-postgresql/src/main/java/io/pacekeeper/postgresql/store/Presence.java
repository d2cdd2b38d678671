package io.pacekeeper.postgresql.store;

import io.pacekeeper.postgresql.connection.SqlConnection;
import java.sql.SQLException;

/**
 * Shows in the server's memory that a node of a cluster is connected, even if the schema is gone.
 * It is a shared advisory lock, for which nobody waits.
 */
final class Presence {
  /** "pk" and two zeros. An application's own locks with two keys are unlikely to begin so. */
  private static final int KEY = 0x706b0000;

  private Presence() {}

  /** Takes no lock behind a pooler, where other clients would inherit it. */
  static void show(SqlConnection connection, SessionOptions options) throws SQLException {
    if (options.isOfNode() && !connection.isPooled()) {
      connection.execute(
          "select pg_try_advisory_lock_shared(%s, %s)".formatted(KEY, keyOf(options)),
          options.timeout());
    }
  }

  static boolean ofAnyNode(SqlConnection connection, SessionOptions options) throws SQLException {
    return !connection
        .query(
            """
            select 1 from pg_locks l join pg_database d on d.oid = l.database
            where datname = current_database() and locktype = 'advisory' and (classid, objid, objsubid) = (%s, %s, 2)
            limit 1\
            """
                .formatted(KEY, keyOf(options)),
            options.timeout(),
            row -> true)
        .isEmpty();
  }

  private static int keyOf(SessionOptions options) {
    return options.cluster().hashCode() & Integer.MAX_VALUE;
  }
}
