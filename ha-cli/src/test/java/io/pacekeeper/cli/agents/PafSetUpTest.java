package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The manual's two commands for PostgreSQL, where they find something in place. */
@Tag("thorough")
class PafSetUpTest extends PafStory {
  private static final String RELEASE = "409c7dc59";

  @Test
  void commandsThatAreWrongOrTypedAgainChangeNothing() throws Exception {
    whileAClientWrites(() -> {
      String before = state();
      Files.writeString(lab.file("other"), "another password\n");
      Files.writeString(lab.file("wide"), PafCluster.PASSWORD, StandardCharsets.UTF_16);
      Files.writeString(lab.file("empty"), "\n");
      String right = recipes.lines(DatabaseRecipes.text(), "Set up each host").strip();
      Map<String, String> mistakes =
          Map.of(
              right.replace("/replicator", "/other"),
              "has another password",
              right.replace("/replicator", "/wide"),
              "save it as one line of UTF-8",
              right.replace("/replicator", "/empty"),
              "is no password",
              right.replace("/replicator", "/missing"),
              "cannot be read",
              right.replace(".200", ".201"),
              "has another address",
              right.replace(".200", ".200/24"),
              "invalid --address",
              right.replace("host3", "host4"),
              "has other hosts",
              right.replace("host2", "host4"),
              "lacks this host",
              right.replace(",host3", ""),
              "three or more hosts",
              right + " --force",
              "unknown option --force");
      for (Map.Entry<String, String> mistake : mistakes.entrySet()) {
        assertThat(recipes.shell("host2", "! " + mistake.getKey()))
            .contains(mistake.getValue())
            .hasLineCount(1);
      }

      assertThat(recipes.type("Set up each host", "host2")).doesNotContain("Writing", "Creating");
      recipes.type("Start the database", "host2");

      assertThat(state()).isEqualTo(before);

      // An empty host takes a corrected password, and must not found another database.
      lab.pk("node maintenance host3");
      lab.on("host3", "pkill -QUIT -x postgres; pidwait -x postgres; rm -r /var/lib/postgresql/*");
      recipes.shell("host3", right.replace("/replicator", "/other"));
      recipes.type("Set up each host", "host3");
      lab.pk("node unmaintenance host3");
      assertThat(recipes.type("Start the database", "host3")).doesNotContain("Starting");
      assertWholeAfter("both commands on a host with a new disk");
    });
  }

  @Test
  void aDatabaseOfTheLastReleaseKeepsWorkingAndGetsTheRepairs() throws Exception {
    assumeTrue(HostLab.succeeds("git cat-file -e " + RELEASE), "skipped: git lacks the release");
    whileAClientWrites(
        ByTheLastRecipe::new,
        () -> {
          losePrimary("host1");
          lab.eventually(() -> assertThat(lab.pk("status")).contains("pk-paf rewind db on host1"));
          recipes.shell("host1", "pk-paf rewind db");
          assertWholeAfter("a rewind by hand");

          String primary = cluster.primary();
          List<String> since = cluster.ask(primary, "select pg_postmaster_start_time()");
          Files.writeString(lab.file("replicator"), "PASSWORD\n");
          for (String host : HostLab.HOSTS) {
            recipes.type("Set up each host", host);
          }
          recipes.type("Start the database", "host1");
          assertThat(cluster.ask(primary, "select pg_postmaster_start_time()")).isEqualTo(since);

          losePrimary(primary);
          assertWholeAfter("a rewind without a person");
        });
  }

  private void losePrimary(String host) throws Exception {
    cluster.writeAloneAndLosePower(host);
    cluster.awaitWrites(client);
    cluster.boot(host);
  }

  private String state() throws Exception {
    return lab.pk("resource config")
        + lab.pk("constraint list --full")
        + lab.on(
            "host2",
            "cd /var/lib/postgresql && stat -c '%n %i %y' .pgpass host.conf ha/*.conf /etc/pacekeeper/* /usr/local/lib/paf/*");
  }

  /** Pastes the blocks of the release's manual, and uses the release's script. */
  private static final class ByTheLastRecipe extends PafCluster {
    ByTheLastRecipe(HostLab lab) {
      super(lab);
    }

    @Override
    void create() throws Exception {
      lab.awaitNodes(HostLab.HOSTS);
      lab.pk("fence device create power fence_lab --force lab=" + lab.file(""));
      HostLab.shell(
          "git show %s:pk-paf | install /dev/stdin %s".formatted(RELEASE, lab.file("pk-paf")));
      for (String host : HostLab.HOSTS) {
        paste("Set up each host", host);
        paste("Watch the timelines", host);
      }
      trustTheTest();
      paste("Start the primary", "host1");
      lab.eventually(() -> assertThat(lab.pk("resource locate address")).contains("running on"));
      paste("Copy the primary", "host2");
      paste("Copy the primary", "host3");
      paste("Require two hosts for a promotion", "host1");
    }

    private void paste(String heading, String host) throws Exception {
      String page = HostLab.shell("git show %s:docs/databases.md".formatted(RELEASE));
      recipes.shell(
          host, "PATH=%s:$PATH\n%s".formatted(lab.file(""), recipes.lines(page, heading)));
    }
  }
}
