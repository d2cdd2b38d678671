package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The recipe with pgsql, when only one host has the newest rows. */
@Tag("thorough")
class LastPostgresReplicaTest {
  private static final String SQL = "runuser -u postgres -- timeout 10 psql -Atc ";

  @TempDir Path folder;

  @Test
  void linesThatAreTypedAtTheWrongTimeKeepTheRowsAndTheLastPrimaryStartsAgain() throws Exception {
    try (HostLab lab = new HostLab(folder, "/usr/lib/postgresql")) {
      DatabaseRecipes recipes = new DatabaseRecipes(lab, "");
      for (String host : HostLab.HOSTS) {
        recipes.boot(host, "postgres", "/var/lib/postgresql");
        recipes.type("Prepare each host", host);
      }
      lab.awaitNodes(HostLab.HOSTS);
      recipes.type("Make the database", "host1");
      lab.eventually(() -> assertThat(lab.holders()).containsExactly("host1"));
      recipes.typeFor("Add a standby", "host2");
      lab.eventually(() -> assertThat(lab.pk("node attribute")).contains("db-status=HS:sync"));
      lab.pk("resource ban db host2 --wait");
      lab.eventually(() ->
          lab.on(
              "host1",
              SQL + "'create table if not exists orders as select generate_series(1, 20)'"));
      String constraints = lab.pk("constraint");

      recipes.type("Prepare each host", "host1");
      recipes.typeInVain("Make the database", "host1");
      recipes.typeInVain("Add a standby", "host1");
      recipes.typeInVain("Start the last primary again", "host1");
      lab.on("host1", "kill -KILL $(head -1 /var/lib/postgresql/ha/postmaster.pid)");
      lab.eventually(() -> assertThat(lab.pk("status")).contains("PGSQL.lock"));
      recipes.typeInVain("Add a standby", "host1");
      recipes.typeInVain("Start the last primary again", "host2");
      assertThat(lab.pk("constraint")).isEqualTo(constraints);

      recipes.type("Start the last primary again", "host1");

      lab.eventually(() ->
          assertThat(lab.on("host1", SQL + "'select count(*), pg_is_in_recovery() from orders'"))
              .isEqualTo("20|f"));
    }
  }
}
