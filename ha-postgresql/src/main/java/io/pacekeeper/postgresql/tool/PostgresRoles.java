package io.pacekeeper.postgresql.tool;

import com.google.common.base.Ascii;
import io.pacekeeper.api.HaException;
import io.pacekeeper.core.document.AccessDocument;
import io.pacekeeper.core.document.AccessDocument.Role;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.postgresql.connection.Schema;
import io.pacekeeper.postgresql.connection.Sql;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Gives the roles of a cluster to logins and groups of the database. The server applies the access
 * document in the commit that writes it.
 */
public final class PostgresRoles {
  /**
   * Selects each database group that a login belongs to, with the {@code REVOKE} statement that
   * ends the membership. If the login is in group A, and A is in group B, the row for B revokes A.
   * From PostgreSQL 16 on, several users can each grant the same membership, so the statement names
   * the user whose grant it ends.
   */
  private static final String MEMBERSHIPS =
      """
      select distinct g.rolname::text, format('REVOKE %I FROM %I', d.rolname, l.rolname)
        || case when new_server then format(' GRANTED BY %I', pg_get_userbyid(m.grantor)) else '' end
      from pg_roles l join pg_auth_members m on m.member = l.oid join pg_roles d on d.oid = m.roleid
      join pg_roles g on g.oid <> l.oid and pg_has_role(d.oid, g.oid, 'member'),
      (select current_setting('server_version_num')::integer >= 160000 as new_server) server
      where case
        when not new_server or not (select amended from (STATE) schema) then true
        when (to_jsonb(m) ->> 'inherit_option')::boolean and pg_has_role(d.oid, g.oid, 'usage') then true
        else (to_jsonb(m) ->> 'set_option')::boolean and exists (
          select from pg_roles s where pg_has_role(d.oid, s.oid, 'set') and pg_has_role(s.oid, g.oid, 'usage')) end
      and l.rolname::text = \
      """
          .replace("STATE", Schema.STATE);

  private final PostgresClient client;

  /**
   * The role of a login or a group.
   *
   * @param owner whether it owns the tables, and so is a node of every cluster
   * @param nodes the running nodes that depend on it, or empty
   */
  public record Holder(String login, Role role, boolean owner, String nodes) {}

  /**
   * A Pacekeeper role that a login has because it is a member of a database group.
   *
   * @param revokes the SQL statements that end this membership, which may be indirect
   */
  public record Inherited(String group, Role role, List<String> revokes) {}

  PostgresRoles(PostgresClient client) {
    this.client = client;
  }

  /** Returns all who have a role, the highest role first. */
  public List<Holder> list() {
    return client
        .query(
            Sql.call("roles", client.cluster()),
            row ->
                new Holder(
                    row.getString(1),
                    Role.valueOf(Ascii.toUpperCase(row.getString(2))),
                    row.getBoolean(3),
                    row.getString(4)))
        .stream()
        .sorted(Comparator.comparing(Holder::role).thenComparing(Holder::login))
        .toList();
  }

  /** Returns the roles that a login has through its groups, the highest role first. */
  public List<Inherited> inherited(String login) {
    Map<String, List<String>> revokes = new HashMap<>();
    for (Map.Entry<String, String> one :
        client.query(
            MEMBERSHIPS + Sql.literal(login) + " order by 2",
            row -> Map.entry(row.getString(1), row.getString(2)))) {
      revokes.computeIfAbsent(one.getKey(), group -> new ArrayList<>()).add(one.getValue());
    }
    return list().stream()
        .filter(holder -> revokes.containsKey(holder.login()))
        .map(holder ->
            new Inherited(
                holder.login(), holder.role(), revokes.getOrDefault(holder.login(), List.of())))
        .toList();
  }

  /** Gives a login a role in place of its previous one, and returns whether that is a change. */
  public boolean grant(Role role, String login, ChangeNote note) {
    if (client
        .query("select from pg_roles where rolname::text = " + Sql.literal(login), row -> true)
        .isEmpty()) {
      throw new HaException(
          "the database has no login or group " + login + ": create it with CREATE ROLE");
    }
    return set(login, role, false, note);
  }

  /**
   * Takes the role of a login away, and returns whether it had one.
   *
   * @param force whether running nodes may be locked out
   */
  public boolean revoke(String login, boolean force, ChangeNote note) {
    return set(login, null, force, note);
  }

  private boolean set(String login, @Nullable Role role, boolean force, ChangeNote note) {
    if (role != Role.NODE) {
      requireNoOwner(login);
    }
    return client.change(
        DocumentKey.ACCESS,
        AccessDocument.EMPTY,
        before -> {
          SortedMap<Role, SortedSet<String>> roles = new TreeMap<>();
          Role former = null;
          for (Holder holder : list()) {
            if (!holder.login().equals(login)) {
              roles.computeIfAbsent(holder.role(), none -> new TreeSet<>()).add(holder.login());
            } else if (role != Role.NODE && !force && !holder.nodes().isEmpty()) {
              throw new HaException(
                  "nothing changed, because these nodes would be locked out: %s; restart them with another login, or use pk access revoke --force"
                      .formatted(holder.nodes()));
            } else {
              former = holder.role();
            }
          }
          if (role != null) {
            roles.computeIfAbsent(role, none -> new TreeSet<>()).add(login);
          }
          return former == role ? before : before.with(roles, note);
        });
  }

  /**
   * Throws if a login has the rights of the schema's owner. Such a login always has the Pacekeeper
   * role {@code node}, so it cannot be limited to another role.
   *
   * <p>A login that first needs {@code SET ROLE} to get those rights is normally accepted. It is
   * refused if the schema lacks a migration, because the old schema treats that login as a node
   * too.
   */
  private void requireNoOwner(String login) {
    if (holdsOnOwner(login, "usage")) {
      throw new HaException(
          login
              + " has the rights of the schema's owner, and so always the role node: use another login");
    }
    List<String> missing = client.query(Schema.STATE, Schema::missing).get(0);
    if (!missing.isEmpty() && holdsOnOwner(login, "member")) {
      throw new HaException(
          "%s is a member of the schema's owner, which this schema takes for a node: as the owner, apply %s from the jar of ha-postgresql"
              .formatted(login, String.join(" and ", missing)));
    }
  }

  /**
   * Returns whether a login has a privilege, such as {@code member}, on the database role that owns
   * the schema.
   */
  private boolean holdsOnOwner(String login, String privilege) {
    String sql =
        "select from pg_roles r, pg_class c where c.oid = 'pacekeeper.head'::regclass and pg_has_role(r.oid, c.relowner, %s) and r.rolname::text = %s"
            .formatted(Sql.literal(privilege), Sql.literal(login));
    return !client.query(sql, row -> true).isEmpty();
  }
}
