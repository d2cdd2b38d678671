package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A primary loses its synchronous standby while neither reaches ZooKeeper. */
@Tag("thorough")
class PostgresWithoutStoreTest {
  private static final List<String> HOSTS = List.of("host1", "host2");

  @TempDir Path folder;

  @Test
  void itWaitsForTheStoreAndNothingFails() throws Exception {
    try (HostLab lab = new HostLab(folder, "/usr/lib/postgresql")) {
      setUp(lab);
      String psql =
          "cd /; runuser -u postgres -- timeout 8 "
              + DatabaseRecipes.postgresPrograms()
              + "/psql -Atc ";
      String since = lab.on("host1", psql + "'select pg_postmaster_start_time()'");

      for (String host : HOSTS) {
        lab.on(host, "ip rule add pref 10 blackhole to " + lab.address().replaceAll("\\d+$", "1"));
      }
      lab.on("host1", psql + "'set synchronous_commit = local; alter role replicator nologin'");
      lab.on("host1", psql + "'select pg_terminate_backend(pid) from pg_stat_replication'");
      assertThat(lab.on("host1", psql + "'create table early ()' || echo waits")).endsWith("waits");
      for (String host : HOSTS) {
        lab.eventually(() -> assertThat(lab.log(host)).contains("monitors of db have no result"));
        lab.on(host, "ip rule delete pref 10");
      }

      lab.eventually(
          () -> lab.on("host1", psql + "'drop table if exists late; create table late ()'"));
      assertThat(lab.pk("node attribute"))
          .contains("db-data-status=DISCONNECT", "master-db=-INFINITY");
      for (String host : HOSTS) {
        lab.eventually(() -> assertThat(lab.log(host)).contains("have results again"));
      }
      assertThat(lab.on("host1", psql + "'select pg_postmaster_start_time()'")).isEqualTo(since);
      assertThat(lab.pk("status")).doesNotContainIgnoringCase("failed");
    }
  }

  private static void setUp(HostLab lab) throws Exception {
    DatabaseRecipes recipes = new DatabaseRecipes(lab, "--lease 60s");
    for (String host : HostLab.HOSTS) {
      recipes.boot(host, "postgres", "/var/lib/postgresql");
      recipes.type("Prepare each host", host);
    }
    lab.awaitNodes(HostLab.HOSTS);
    recipes.type("Make the database", "host1");
    lab.eventually(() -> assertThat(lab.holders()).containsExactly("host1"));
    recipes.typeFor("Add a standby", "host2");
    lab.eventually(() -> assertThat(lab.pk("node attribute")).contains("db-status=HS:sync"));
    // A notification would wait for the store, and hold back the monitors. It precedes the next.
    lab.eventually(() -> lab.on("host1", "! pgrep -f 'pgsq[l] monitor'"));
    lab.eventually(() -> lab.on("host1", "pgrep -f 'pgsq[l] monitor'"));
  }
}
