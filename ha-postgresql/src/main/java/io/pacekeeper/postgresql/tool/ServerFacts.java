package io.pacekeeper.postgresql.tool;

import com.google.common.base.Splitter;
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
 * @param heldBack of how many commits the server keeps outdated rows
 * @param asksPassword whether this login needs a password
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
    long heldBack,
    boolean tls,
    boolean pooled,
    boolean asksPassword) {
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
          union select member::regrole::text from pg_auth_members where roleid = 'pg_write_all_data'::regrole), ', ') as table_users,
        current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
          - (select sum(numbackends) from pg_stat_database) as free,
        pg_stat_get_dead_tuples('pacekeeper.head'::regclass) as held_back,
        (select ssl from pg_stat_ssl where pid = pg_backend_pid()) as tls
      """;

  static String query(String cluster) {
    return QUERY + "from (" + Sql.call("failovers", cluster) + ") f";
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
        row.getLong("held_back"),
        row.getBoolean("tls"),
        pooled,
        asksPassword);
  }
}
