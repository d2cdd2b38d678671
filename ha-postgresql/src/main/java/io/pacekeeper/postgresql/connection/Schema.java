package io.pacekeeper.postgresql.connection;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/** Creates and migrates the schema, and names the right that a login lacks for it. */
public final class Schema {
  public static final int VERSION = 2;

  /** A client that may not migrate works on this version. */
  public static final int OLDEST_VERSION = 1;

  /**
   * The migration scripts, in the order in which they apply. A script with a minor number, such as
   * {@code V2_1}, only replaces functions, and does not raise {@link #VERSION}.
   */
  public static final List<String> MIGRATIONS =
      List.of("V1__pacekeeper.sql", "V2__pacekeeper.sql", "V2_1__pacekeeper.sql");

  /**
   * The query for the version, and for the right to migrate; without a schema it has no row. A
   * restored dump brings its functions back, but would keep any marker that it does not know.
   */
  public static final String STATE =
      """
      select substring(prosrc from 'p_schema > ([0-9]+)')::integer as version,
        prosrc like '%amendment 1%' as amended, pg_has_role(proowner, 'usage') as own
      from pg_proc where proname = 'attach' and pronamespace = to_regnamespace('pacekeeper')\
      """;

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /**
   * The statement that gives this login what it lacks, or nothing, and whether the schema is set
   * up.
   */
  private static final String MISSING_GRANT =
      """
      select case
        when s is null then format('GRANT CREATE ON DATABASE %I TO %I', current_database(), current_user)
        when not exists (select from pg_proc where pronamespace = s)
          then format('ALTER SCHEMA pacekeeper OWNER TO %I', current_user)
        when not has_schema_privilege(s, 'usage') then format('GRANT USAGE ON SCHEMA pacekeeper TO %I', current_user)
        else '' end,
        exists (select from pg_proc where pronamespace = s) as created
      from to_regnamespace('pacekeeper') s\
      """;

  private record MissingGrant(String statement, boolean created) {}

  private Schema() {}

  /**
   * Creates all of it in one transaction. If another node does that at the same time, one fails.
   */
  public static void create(SqlConnection connection) throws SQLException {
    apply(MIGRATIONS, connection, TIMEOUT);
  }

  /** Throws if the login could not create the schema. */
  public static void requireRightToCreate(SqlConnection connection) throws SQLException {
    String sql =
        "select coalesce(has_schema_privilege(to_regnamespace('pacekeeper'), 'create'), has_database_privilege(current_database(), 'create'))";
    if (!connection.query(sql, TIMEOUT, row -> row.getBoolean(1)).get(0)) {
      throw explained(new SQLException("permission denied", SqlErrors.NO_PRIVILEGE), connection);
    }
  }

  /**
   * Applies the missing migrations if the login owns the schema. Returns the names of those
   * applied.
   */
  public static List<String> migrate(SqlConnection connection, Duration timeout)
      throws SQLException {
    for (List<String> missing :
        connection.query(
            STATE, timeout, row -> row.getBoolean("own") ? missing(row) : List.<String>of())) {
      if (!missing.isEmpty()) {
        apply(missing, connection, timeout);
        return missing;
      }
    }
    return List.of();
  }

  private static void apply(List<String> migrations, SqlConnection connection, Duration timeout)
      throws SQLException {
    StringBuilder statements = new StringBuilder("set local lock_timeout = '2s';\n");
    for (String name : migrations) {
      try (InputStream file =
          Schema.class.getResourceAsStream("/io/pacekeeper/postgresql/" + name)) {
        statements.append(new String(Objects.requireNonNull(file, name).readAllBytes(), UTF_8));
      } catch (IOException e) {
        throw new SQLException(name + " cannot be read from its jar", e);
      }
    }
    connection.execute(statements.toString(), timeout);
  }

  /** Returns the names of the migrations that the schema lacks, from a row of {@link #STATE}. */
  public static List<String> missing(ResultSet state) throws SQLException {
    int version = state.getInt("version");
    return version < OLDEST_VERSION || version > VERSION || state.getBoolean("amended")
        ? List.of()
        : MIGRATIONS.subList(version, MIGRATIONS.size());
  }

  /** Returns an error that says which right is missing, or any other error as it is. */
  public static SQLException explained(SQLException e, SqlConnection connection)
      throws SQLException {
    if (!SqlErrors.is(e, SqlErrors.NO_PRIVILEGE)) {
      return e;
    }
    MissingGrant missing =
        connection
            .query(
                MISSING_GRANT,
                TIMEOUT,
                row -> new MissingGrant(row.getString(1), row.getBoolean("created")))
            .get(0);
    String grant = missing.statement();
    String text =
        missing.created()
            ? "the login may not use the schema pacekeeper: give it a role with pk access grant, or for a new cluster run "
                + grant
            : "the login may not create the schema pacekeeper: run "
                + grant
                + ", or apply "
                + String.join(" and ", MIGRATIONS)
                + " as migrations";
    return grant.isEmpty() ? e : new SQLException(text, SqlErrors.DENIED, e);
  }
}
