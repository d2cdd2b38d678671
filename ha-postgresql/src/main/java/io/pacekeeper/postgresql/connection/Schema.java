package io.pacekeeper.postgresql.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;

/** Creates the schema, and names the right that a login lacks for it. */
public final class Schema {
  public static final int VERSION = 1;

  private static final String FILE = "V1__pacekeeper.sql";
  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** The statement that gives this login what it lacks, or nothing. */
  private static final String MISSING_GRANT =
      """
      select case
        when s is null then format('GRANT CREATE ON DATABASE %I TO %I', current_database(), current_user)
        when not exists (select from pg_proc where pronamespace = s)
          then format('ALTER SCHEMA pacekeeper OWNER TO %I', current_user)
        when not has_schema_privilege(s, 'usage') then format('GRANT USAGE ON SCHEMA pacekeeper TO %I', current_user)
        else '' end
      from to_regnamespace('pacekeeper') s""";

  private Schema() {}

  /**
   * Creates all of it in one transaction. If another node does that at the same time, one fails.
   */
  public static void create(SqlConnection connection) throws SQLException {
    try (InputStream file = Schema.class.getResourceAsStream("/io/pacekeeper/postgresql/" + FILE)) {
      String statements = new String(Objects.requireNonNull(file, FILE).readAllBytes(), UTF_8);
      connection.execute("set local lock_timeout = '2s';\n" + statements, TIMEOUT);
    } catch (IOException e) {
      throw new SQLException(FILE + " cannot be read from its jar", e);
    }
  }

  /** Returns an error that says which right is missing, or any other error as it is. */
  public static SQLException explained(SQLException e, SqlConnection connection)
      throws SQLException {
    if (!SqlErrors.is(e, SqlErrors.NO_PRIVILEGE)) {
      return e;
    }
    String grant = connection.query(MISSING_GRANT, TIMEOUT, row -> row.getString(1)).get(0);
    String text =
        grant.startsWith("GRANT USAGE")
            ? "the login may not use the schema pacekeeper: give it a role with pk access grant, or for a new cluster run "
                + grant
            : "the login may not create the schema pacekeeper: run "
                + grant
                + ", or apply "
                + FILE
                + " as a migration";
    return grant.isEmpty() ? e : new SQLException(text, SqlErrors.DENIED, e);
  }
}
