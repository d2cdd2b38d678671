package io.pacekeeper.cli.verify;

import static io.pacekeeper.cli.verify.Finding.manual;
import static io.pacekeeper.cli.verify.Finding.ok;
import static io.pacekeeper.cli.verify.Finding.problem;

import io.pacekeeper.postgresql.tool.ManagedService;
import io.pacekeeper.postgresql.tool.PostgresClient;
import io.pacekeeper.postgresql.tool.ServerFacts;
import io.pacekeeper.store.ClusterClient;
import java.util.List;

/** The checks of a PostgreSQL server. */
record PostgresChecks(ServerFacts server, int nodes) {
  private static final int CONNECTIONS_PER_NODE = 3;
  private static final int CONNECTIONS_OF_PK = 3;
  private static final long MAX_HELD_BACK = 50_000;

  /** Asks the server and checks its answers. Finds nothing of another store. */
  static List<Finding> ask(ClusterClient client, int nodes) {
    return client instanceof PostgresClient postgres
        ? new PostgresChecks(postgres.facts(), nodes).findings()
        : List.of();
  }

  List<Finding> findings() {
    return List.of(
        schema(),
        durability(),
        failover(),
        vacuum(),
        connections(),
        notifications(),
        tables(),
        transactions(),
        logins(),
        tls());
  }

  private Finding schema() {
    List<String> missing = server.missingMigrations();
    return missing.isEmpty()
        ? ok("schema", "the schema pacekeeper has version " + server.schemaVersion())
        : problem(
            "schema",
            server.schemaVersion() == 1
                ? "the schema pacekeeper has version 1, on which a REINDEX during a run can stop all services"
                : "the schema pacekeeper lacks a migration, so if it was built from pg_dump --schema-only, a restore can go unnoticed",
            "as its owner, apply "
                + String.join(" and ", missing)
                + " from the jar of ha-postgresql");
  }

  private Finding durability() {
    List<String> off = server.off().stream().filter(name -> !name.equals("autovacuum")).toList();
    ManagedService service = server.service();
    if (!off.isEmpty() && service != null && service.keepsCommitsElsewhere()) {
      return ok("durability", "the provider keeps the commits on other servers");
    }
    return off.isEmpty()
        ? ok("durability", "fsync and full_page_writes are on")
        : problem(
            "durability",
            "with "
                + String.join(" and ", off)
                + " off, a crash of the database's host can lose leases and tokens unnoticed",
            "turn that on");
  }

  private Finding failover() {
    String declare = "UPDATE pacekeeper.settings SET lossless_failover = ";
    if (server.loss() != null) {
      return problem(
          "failover",
          server.loss() + ", and the nodes have yet to handle that",
          "start a node if none runs, or try again after a lease");
    } else if (server.lossless() && !server.synchronous()) {
      return problem(
          "failover",
          "failovers are declared lossless, but commits wait for no replica, so a promotion can run a service twice",
          "set synchronous_standby_names, or run " + declare + "false");
    } else if (server.lossless()) {
      return manual(
          "failover",
          "failovers are declared lossless, and commits wait for a replica",
          "make sure that only a synchronous replica is promoted, after the old primary has stopped");
    } else if (server.replicas() > 0) {
      return manual(
          "failover",
          "a promotion that loses commits or outlasts the lease stops all services for 1.1 times max-lease",
          "to shorten that, lower max-lease to the longest lease of your nodes; to avoid it, promote only synchronous replicas, and run "
              + declare
              + "true");
    }
    return manual(
        "failover",
        "pk sees no replica, so nothing starts while this server is down",
        "add a synchronous replica, unless the disk is replicated or that is acceptable");
  }

  private Finding vacuum() {
    if (server.off().contains("autovacuum")) {
      return problem("vacuum", "autovacuum is off, so the cluster's tables grow", "turn it on");
    }
    return server.heldBack() > MAX_HELD_BACK
        ? problem(
            "vacuum",
            "the server keeps the outdated rows of "
                + server.heldBack()
                + " commits, which slows each new one",
            "find the oldest transaction by backend_xmin in pg_stat_activity, and end it")
        : ok("vacuum", "autovacuum is on, and the server keeps few outdated rows");
  }

  /** After a cut the server still counts the old connections, and all nodes need new ones. */
  private Finding connections() {
    int needed = CONNECTIONS_PER_NODE * Math.max(1, nodes);
    if (server.pooled()) {
      return manual(
          "connections",
          "a pooler is in between, and a node that waits for its pool loses its lease",
          "give the nodes a pool of their own, by another login or another name of the database");
    }
    String text =
        "%s connections are free, and the nodes need %s to connect again"
            .formatted(Math.max(0, server.freeConnections()), needed);
    return server.freeConnections() >= needed
        ? manual(
            "connections",
            text + ", but pools that grow can take them",
            "limit all pools so that %s connections stay free for each node with its companion, and %s for pk, also during a deployment"
                .formatted(2 * CONNECTIONS_PER_NODE, CONNECTIONS_OF_PK))
        : problem("connections", text, "raise " + server.limitedBy());
  }

  private Finding notifications() {
    return server.pooled()
        ? manual(
            "notifications",
            "behind a pooler nodes poll, so each step of a failover takes up to 250 ms longer",
            "if that matters, connect the nodes to the server itself")
        : ok("notifications", "LISTEN works at this address");
  }

  private Finding tables() {
    ManagedService service = server.service();
    if (server.tableUsers().isEmpty() && service != null) {
      return manual(
          "table-rights",
          "the provider lets the members of " + service.role() + " change the tables",
          "keep that role to administrators");
    }
    return server.tableUsers().isEmpty()
        ? ok("table-rights", "nobody was granted the right to change the tables")
        : problem(
            "table-rights",
            server.tableUsers() + " may change the tables without a role",
            "run REVOKE ALL ON ALL TABLES IN SCHEMA pacekeeper FROM "
                + server.tableUsers()
                + ", and revoke pg_write_all_data");
  }

  private Finding transactions() {
    return server.powerless().isEmpty()
        ? ok(
            "transactions",
            "the nodes may end transactions with their own logins; if you use exactlyOnce or Checkpoints.in with another, grant them that one")
        : manual(
            "transactions",
            "the nodes have different logins, so a transaction that hangs can keep its resource from failing over",
            "if you use exactlyOnce or Checkpoints.in, run GRANT pg_signal_backend TO "
                + server.powerless());
  }

  private Finding logins() {
    return server.asksPassword()
        ? ok("logins", "the server asks this login for a password")
        : manual(
            "logins",
            "the server lets this login in without a password",
            "make sure that pg_hba.conf has no line with trust");
  }

  private Finding tls() {
    return manual(
        "tls",
        server.pooled()
            ? "pk cannot see whether the pooler demands TLS"
            : server.tls()
                ? "the server uses TLS with this connection, but nodes do not store their settings"
                : "the server accepts connections without TLS",
        "give the nodes sslmode=verify-full, or admit only the cluster's hosts");
  }
}
