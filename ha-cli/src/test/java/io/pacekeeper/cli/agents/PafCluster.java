package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** PostgreSQL by the manual's recipe with PAF, on nodes with the default settings. */
class PafCluster extends PostgresCluster {
  static final String AGENT = "/usr/lib/ocf/resource.d/heartbeat/pgsqlms";

  /** It needs quoting in SQL, in .pgpass and in a shell. */
  static final String PASSWORD = "it's a:pass\\word $HOME é";

  PafCluster(HostLab lab) {
    super(lab);
  }

  @Override
  void create() throws Exception {
    lab.awaitNodes(HostLab.HOSTS);
    lab.pk("fence device create power fence_lab --force lab=" + lab.file(""));
    // As an editor on Windows saves it.
    Files.writeString(lab.file("replicator"), "\uFEFF" + PASSWORD + "\r\n");
    for (String host : HostLab.HOSTS) {
      recipes.type("Set up each host", host);
    }
    trustTheTest();
    recipes.type("Start the database", "host1");
  }

  void trustTheTest() throws Exception {
    lab.on(
        "host1", "sed -i '1i host all postgres samenet trust' /var/lib/postgresql/ha/pg_hba.conf");
  }

  /** Returns a file in {@code /var/lib/postgresql} of a host, which may be off. */
  Path onDisk(String host, String name) {
    return lab.file(host + "-var-lib-postgresql").resolve(name);
  }

  @Override
  void startManager(String host) throws Exception {
    recipes.startNode(host);
  }

  @Override
  List<String> addresses() {
    return List.of(lab.address());
  }

  @Override
  void assertReady() {
    assertThat(lab.pk("node attribute"))
        .contains("master-db=1001", "master-db=1000", "master-db=990")
        .doesNotContain("db-needs-copy", "#warning");
    assertThat(lab.pk("status"))
        .contains("Promoted " + primary())
        .doesNotContain("Starting", "Stopping", "Promoting", "Demoting", "FAILED", "NO witnesses");
  }

  @Override
  void switchOver(String standby) throws Exception {
    recipes.typeFor("Move the primary to a standby", standby);
  }

  @Override
  void repair(String host) throws Exception {
    recipes.type("Copy the primary", host);
  }

  @Override
  Duration awaitCheck(String primary) throws Exception {
    lab.on(primary, "until pidwait -f 'pgsqlm[s] monitor'; do sleep 0.05; done");
    return Duration.ofSeconds(2);
  }
}
