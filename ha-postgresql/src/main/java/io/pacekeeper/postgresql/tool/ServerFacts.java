package io.pacekeeper.postgresql.tool;

import com.google.common.base.Splitter;
import io.pacekeeper.postgresql.connection.Schema;
import io.pacekeeper.postgresql.connection.Sql;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What any login can see of a server.
 *
 * @param off which of {@code fsync}, {@code full_page_writes} and {@code autovacuum} are off
 * @param synchronous whether commits wait for a replica
 * @param replicas how many clients stream the log, also logical ones
 * @param lossless whether failovers are declared lossless
 * @param loss why commits may be missing, if no node has marked that yet
 * @param powerless the logins of nodes that may not end the transactions of other nodes' logins
 * @param tableUsers the roles beside the owner that were granted the right to change the tables
 * @param freeConnections how many the tightest limit leaves to the nodes
 * @param limitedBy the setting of that limit
 * @param heldBack of how many commits the server keeps outdated rows
 * @param asksPassword whether this login needs a password
 * @param service the provider of the server, if it is a known one
 */
public record ServerFacts(
    List<String> off,
    boolean synchronous,
    int replicas,
    boolean lossless,
    @Nullable String loss,
    String powerless,
    String tableUsers,
    int freeConnections,
    String limitedBy,
    int schemaVersion,
    List<String> missingMigrations,
    long heldBack,
    boolean tls,
    boolean pooled,
    boolean asksPassword,
    @Nullable ManagedService service) {
  private static final String QUERY =
      """
      select f.*,
        array_to_string(array(
          select name from unnest('{fsync,full_page_writes,autovacuum}'::text[]) name
          where current_setting(name) = 'off'), ' ') as "off",
        current_setting('synchronous_standby_names') <> '' as synchronous,
        (select count(*) from pg_stat_replication) as replicas,
        array_to_string(array(
          select distinct case a.grantee when 0 then 'PUBLIC' else a.grantee::regrole::text end
          from pg_class c, aclexplode(c.relacl) a
          where c.relnamespace = 'pacekeeper'::regnamespace and a.grantee <> c.relowner
            and a.privilege_type <> 'SELECT'
          union select member::regrole::text from pg_auth_members where roleid = 'pg_write_all_data'::regrole
            and pg_get_userbyid(member) <> all (%1$s)), ', ') as table_users,
        (select min(rolname) from pg_roles where rolname = any (%1$s)) as service,
        room.*,
        pg_stat_get_dead_tuples('pacekeeper.head'::regclass) as held_back,
        (select ssl from pg_stat_ssl where pid = pg_backend_pid()) as tls
      """
          .formatted(Sql.literal(ManagedService.roles()));

  /** The logins of the nodes are those of the other connections with their application name. */
  private static final String ROOM =
      """
      select 'max_connections' as limited_by,
        current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
          - coalesce(current_setting('reserved_connections', true)::int, 0)
          - (select sum(numbackends) from pg_stat_database) as free
      union all
      select format('the CONNECTION LIMIT of the database %I', datname), datconnlimit - pg_stat_get_db_numbackends(oid)
      from pg_database where datname = current_database() and datconnlimit >= 0
      union all
      select format('the CONNECTION LIMIT of the login %I', rolname),
        rolconnlimit - (select count(*) from pg_stat_activity where usesysid = r.oid and pid <> pg_backend_pid())
      from pg_roles r where rolconnlimit >= 0 and not rolsuper and r.oid in (
        select usesysid from pg_stat_activity
        where application_name = 'pacekeeper' and datname = current_database() and pid <> pg_backend_pid())
      order by free limit 1\
      """;

  static String query(String cluster) {
    return QUERY
        + ", s.version, s.amended from (%s) f, (%s) room, (%s) s"
            .formatted(Sql.call("failovers", cluster), ROOM, Schema.STATE);
  }

  static ServerFacts of(ResultSet row, boolean pooled, boolean asksPassword) throws SQLException {
    return new ServerFacts(
        Splitter.on(' ').omitEmptyStrings().splitToList(row.getString("off")),
        row.getBoolean("synchronous"),
        row.getInt("replicas"),
        row.getBoolean("lossless"),
        row.getString("loss"),
        row.getString("powerless"),
        row.getString("table_users"),
        row.getInt("free"),
        row.getString("limited_by"),
        row.getInt("version"),
        Schema.missing(row),
        row.getLong("held_back"),
        row.getBoolean("tls"),
        pooled,
        asksPassword,
        ManagedService.withRole(row.getString("service")));
  }
}
