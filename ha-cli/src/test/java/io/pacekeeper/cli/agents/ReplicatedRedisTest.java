package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Redis with two replicas, by the recipe of the manual. */
@Tag("thorough")
class ReplicatedRedisTest {
  private static final String CLIENT = "REDISCLI_AUTH=PASSWORD timeout 10 redis-cli ";

  @TempDir Path folder;

  @Test
  void itReplicatesAndKeepsItsKeysThroughMoves() throws Exception {
    try (HostLab lab = new HostLab(folder, "/usr/bin/redis-server", "/etc/redis/redis.conf")) {
      DatabaseRecipes recipes = new DatabaseRecipes(lab);
      for (String host : HostLab.HOSTS) {
        recipes.boot(host, "redis", "/etc/redis", "/var/lib/redis", "/var/log/redis");
        HostLab.shell("cp -p /etc/redis/redis.conf " + lab.file(host + "-etc-redis"));
        recipes.type("Prepare Redis on each host", host);
      }
      lab.awaitNodes(HostLab.HOSTS);
      recipes.type("Run Redis", "host1");
      String client = CLIENT + "-h " + lab.address();

      String next = awaitPrimary(lab, 1, 2).equals("host2") ? "host3" : "host2";
      HostLab.shell(client + " set first 1");
      recipes.typeFor("Move the primary", next);
      assertThat(awaitPrimary(lab, 2, 2)).isEqualTo(next);
      HostLab.shell(client + " set second 2");
      for (String host : HostLab.HOSTS) {
        lab.eventually(
            () -> assertThat(lab.on(host, CLIENT + "mget first second")).isEqualTo("1\n2"));
      }

      lab.pk("node standby " + next);
      awaitPrimary(lab, 3, 1);
      assertThat(HostLab.shell(client + " mget first second")).isEqualTo("1\n2");

      // The end of the maintenance starts a replica and moves the primary.
      String primary = lab.holders().get(2);
      String replica =
          HostLab.HOSTS.stream()
              .filter(host -> !host.equals(next) && !host.equals(primary))
              .findFirst()
              .orElseThrow();
      lab.pk("maintenance on");
      lab.pk("resource clear cache");
      lab.pk("node unstandby " + next);
      lab.pk("constraint location cache prefers " + replica + " role=promoted");
      lab.pk("maintenance off");
      assertThat(awaitPrimary(lab, 4, 2)).isEqualTo(replica);
      assertThat(lab.pk("status"))
          .doesNotContain("not supported")
          .doesNotContainIgnoringCase("failed");
    }
  }

  private static String awaitPrimary(HostLab lab, int number, int replicas) throws IOException {
    lab.eventually(() -> {
      assertThat(lab.holders()).hasSize(number);
      assertThat(HostLab.shell(CLIENT + "-h " + lab.address() + " info replication").lines())
          .contains("role:master")
          .filteredOn(line -> line.contains("state=online"))
          .hasSize(replicas);
    });
    return lab.holders().get(number - 1);
  }
}
