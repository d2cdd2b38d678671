package io.pacekeeper.postgresql.tool;

import com.google.common.base.Ascii;
import io.pacekeeper.api.HaException;
import io.pacekeeper.core.document.AccessDocument;
import io.pacekeeper.core.document.AccessDocument.Role;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.postgresql.connection.Sql;
import java.util.Comparator;
import java.util.List;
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
  private final PostgresClient client;

  /**
   * The role of a login or a group.
   *
   * @param owner whether it owns the tables, and so is a node of every cluster
   * @param nodes the running nodes that depend on it, or empty
   */
  public record Holder(String login, Role role, boolean owner, String nodes) {}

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
    if (role != Role.NODE && hasRightsOfOwner(login)) {
      throw new HaException(
          login
              + " has the rights of the schema's owner, and so always the role node: use another login");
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

  private boolean hasRightsOfOwner(String login) {
    String sql =
        "select from pg_roles r, pg_class c where c.oid = 'pacekeeper.head'::regclass and pg_has_role(r.oid, c.relowner, 'member') and r.rolname::text = ";
    return !client.query(sql + Sql.literal(login), row -> true).isEmpty();
  }
}
