package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When a host of PostgreSQL must not repair itself, and what a repair keeps. */
@Tag("thorough")
class PafRepairsTest extends PafStory {
  private static final String ASK_FOR_A_COPY = "node attribute host3 db-needs-copy=true";

  /** Stands in for the copy of a large database. */
  private static final String ENDLESS = "exec tail -f /dev/null";

  @Test
  void aRepairWaitsForAdministratorsAndEndsOnlyItsOwnBan() throws Exception {
    whileAClientWrites(() -> {
      lab.pk("resource ban db host3 --wait");
      lab.pk(ASK_FOR_A_COPY);
      assertNoRepair();
      for (String[] pause :
          new String[][] {
            {"maintenance on", "resource clear db host3"},
            {"node maintenance host3", "maintenance off"},
            {"resource unmanage db", "node unmaintenance host3"},
            {
              "constraint location db rule id=mine score=-INFINITY #uname eq host3",
              "resource manage db"
            },
            {"node standby host3", "constraint remove mine"},
            {"resource disable db", "node unstandby host3"}
          }) {
        lab.pk(pause[0]);
        lab.pk(pause[1]);
        assertNoRepair();
      }
      lab.pk("resource enable db");
      assertWholeAfter("a copy that had to wait");
      assertThat(folders()).containsExactly("ha", "ha.replaced-1");

      String primary = cluster.primary();
      replaceCopy(ENDLESS);
      lab.pk(ASK_FOR_A_COPY);
      awaitWarning("db is being repaired on host3 by a copy");
      assertThat(recipes.typeInVain("Copy the primary", "host3")).contains("another repair runs");
      lab.pk("resource ban db host3");
      lab.eventually(() -> assertThat(lab.pk("history")).contains("was interrupted"));
      assertThat(lab.pk("constraint list")).contains("cli-ban-db-on-host3");
      assertThat(folders()).containsExactly("ha", "ha.replaced-1");

      restoreCopy();
      lab.pk("resource clear db host3");
      assertWholeAfter("a copy that a ban has interrupted");
      assertThat(cluster.primary()).isEqualTo(primary);
    });
  }

  @Test
  void aRepairNeedsRoomAndAStandbyAndKeepsWhatItReplaces() throws Exception {
    whileAClientWrites(() -> {
      lab.on("host3", "cd /var/lib/postgresql && mkdir ha.~1~ ha.new ha.replaced-by-me");
      lab.pk("node standby host2 --wait");
      lab.pk(ASK_FOR_A_COPY);
      awaitWarning("waits until the primary has another standby", "pk-paf copy db on host3");
      assertThat(folders()).noneMatch(name -> name.matches("ha.(repair|replaced-1)"));

      lab.on("host3", "mount --bind %s /usr/bin/df".formatted(script("df", "echo 1048576")));
      lab.pk("node unstandby host2");
      awaitWarning("which has 1 MB free", "is put off for 10 s", "add room");
      awaitWarning("is put off for 20 s");
      assertThat(folders()).noneMatch(name -> name.matches("ha.(repair|replaced-1)"));
      replaceCopy("echo 'no luck' >&2; exit 1");
      lab.on("host3", "umount /usr/bin/df");
      awaitWarning(
          "has failed (no luck), and is tried again after 40 s", "pk-paf copy db on host3");
      restoreCopy();
      assertWholeAfter("a copy that lacked room");

      lab.pk(ASK_FOR_A_COPY);
      lab.eventually(() -> assertThat(folders()).contains("ha.replaced-2"));
      assertWholeAfter("a second copy");
      recipes.type("Copy the primary", "host3");
      assertWholeAfter("a copy by hand");
      assertThat(folders())
          .containsExactlyInAnyOrder(
              "ha", "ha.new", "ha.replaced-by-me", "ha.replaced-2", "ha.~1~", "ha.~2~");
      assertThat(recipes.typeInVain("Copy the primary", "host1")).contains("is the primary");
    });
  }

  @Test
  void aMissingDiskIsNoEmptyOneAndARepairDoesNotHoldUpAnElection() throws Exception {
    whileAClientWrites(() -> {
      recipes.stopNode("host3");
      lab.on("host3", "umount --lazy /var/lib/postgresql");
      recipes.startNode("host3");
      awaitWarning("/var/lib/postgresql is not mounted");
      assertThat(lab.pk("node attribute host3")).doesNotContain("db-needs-copy");
      lab.on("host3", "mount --bind %s /var/lib/postgresql".formatted(cluster.onDisk("host3", "")));
      assertWholeAfter("a disk that was mounted late");
      assertThat(folders()).containsExactly("ha");

      lab.pk("node standby host3 --wait");
      recipes.stopNode("host3");
      lab.on("host3", "rm -r /var/lib/postgresql/*");
      recipes.startNode("host3");
      lab.eventually(() -> assertThat(folders()).containsExactly("ha"));
      lab.eventually(() -> assertThat(lab.pk("status")).doesNotContain("blocked"));
      lab.pk("node unstandby host3");
      assertWholeAfter("a new disk in standby");

      recipes.stopNode("host3");
      lab.on("host3", "rm /var/lib/postgresql/ha/global/pg_control");
      recipes.startNode("host3");
      awaitWarning("db is damaged on host3", "pk-paf copy db on host3");
      recipes.type("Copy the primary", "host3");
      assertWholeAfter("a copy over a damaged database");

      recipes.stopNode("host3");
      cluster.discardLog("host1");
      replaceCopy(ENDLESS);
      recipes.startNode("host3");
      awaitWarning("db is being repaired on host3");
      cluster.cutPower("host1");
      lab.eventually(PostgresCluster.POLL, () -> assertThat(cluster.primary()).isEqualTo("host2"));
      assertThat(cluster.lost(client)).isEmpty();
    });
  }

  private void assertNoRepair() {
    await()
        .during(Duration.ofSeconds(8))
        .atMost(HostLab.TIMEOUT)
        .until(this::folders, List.of("ha")::equals);
  }

  private void awaitWarning(String... words) {
    lab.eventually(PostgresCluster.POLL, () -> assertThat(lab.pk("status")).contains(words));
  }

  private List<String> folders() throws Exception {
    return HostLab.shell("cd '%s' && ls -d ha*".formatted(cluster.onDisk("host3", "")))
        .lines()
        .toList();
  }

  private void replaceCopy(String command) throws Exception {
    lab.on(
        "host3",
        "mount --bind %s %s/pg_basebackup"
            .formatted(script("copy", command), DatabaseRecipes.postgresPrograms()));
  }

  private void restoreCopy() throws Exception {
    lab.on("host3", "umount --lazy " + DatabaseRecipes.postgresPrograms() + "/pg_basebackup");
  }

  private String script(String name, String command) throws Exception {
    String file = Files.writeString(lab.file(name), "#!/bin/sh\n" + command + "\n").toString();
    HostLab.shell("chmod 755 " + file);
    return file;
  }
}
