package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** PostgreSQL by the manual's recipe with PAF, while a client writes. */
@Tag("thorough")
@Timeout(600)
class PafPostgresTest {
  @TempDir Path folder;

  private HostLab lab;
  private PafCluster cluster;
  private DatabaseRecipes recipes;
  private NumberWriter client;

  private interface Story {
    void run() throws Exception;
  }

  @Test
  void linesThatFailOrAreTypedAgainDoNoHarm() throws Exception {
    whileAClientWrites(() -> {
      recipes.typeInVain("Set up each host", "host2");
      recipes.type("Watch the timelines", "host2");
      recipes.typeInVain("Start the primary", "host2");
      recipes.typeInVain("Require two hosts for a promotion", "host2");
      recipes.typeInVain("Copy the primary", "host1");
      recipes.typeInVain("Rewind a former primary", "host1");
      recipes.typeInVain("Start a primary that has crashed", "host1");

      lab.on("host3", "sed -i s/PASSWORD/WRONG/ /var/lib/postgresql/.pgpass");
      assertThat(recipes.typeInVain("Copy the primary", "host3"))
          .contains("password authentication failed");
      lab.on("host3", "test -e /var/lib/postgresql/ha/standby.signal");
      // No other standby follows the primary now.
      recipes.typeInVain("Rewind a former primary", "host2");
      assertThat(cluster.standbys()).containsExactly("host2");
      lab.on("host3", "sed -i s/WRONG/PASSWORD/ /var/lib/postgresql/.pgpass");
      recipes.type("Copy the primary", "host3");

      assertWholeAfter("lines at the wrong time");
      assertThat(lab.holders()).containsExactly("host1");
    });
  }

  @Test
  void plannedWorkNeedsNoRepair() throws Exception {
    whileAClientWrites(() -> {
      cluster.switchOver("host3");
      assertWholeAfter("a switchover");
      assertThat(cluster.primary()).isEqualTo("host3");

      recipes.type("Restart the database", "host1");
      assertWholeAfter("a restart");

      stopAll();
      recipes.type("Start all hosts", "host1");
      assertWholeAfter("a stop and start of the cluster");
      lab.eventually(() -> assertThat(lab.pk("status")).contains("Health: healthy"));
    });
  }

  @Test
  void aHostThatHasMissedWritesIsNotPromoted() throws Exception {
    whileAClientWrites(() -> {
      recipes.stopNode("host1");
      cluster.awaitWrites(client);
      String last = cluster.primary();
      String standby = cluster.standbys().get(0);
      recipes.stopNode(last);
      recipes.stopNode(standby);

      recipes.startNode("host1");
      assertNoPromotion("host1");
      recipes.startNode(standby);
      cluster.awaitWrites(client);
      recipes.startNode(last);
      assertWholeAfter("a restart of all nodes, the first primary first");

      String primary = cluster.primary();
      String behind = cluster.standbys().get(0);
      String sender =
          cluster
              .ask(
                  primary,
                  "select pid from pg_stat_replication where application_name = '" + behind + "'")
              .get(0);
      lab.on(primary, "kill -STOP " + sender);
      cluster.awaitWrites(client);
      lab.start(
          primary,
          "until grep -q stopping /var/lib/postgresql/ha/postmaster.pid; do sleep 0.1; done; kill -TERM %1$s; kill -CONT %1$s"
              .formatted(sender));
      assertThatThrownBy(() -> cluster.switchOver(behind))
          .hasMessageContaining("Switchover has been canceled");
      assertWholeAfter("a switchover to a standby whose replication has stalled");
    });
  }

  @Test
  void killedProcessesNeedNoRepair() throws Exception {
    whileAClientWrites(() -> {
      cluster.killServer("host1");
      assertWholeAfter("a killed primary");
      cluster.killServer(cluster.standbys().get(0));
      assertWholeAfter("a killed standby");

      String killed = cluster.primary();
      lab.killJvm(killed);
      lab.eventually(() -> assertThat(cluster.primary()).isNotEqualTo(killed));
      recipes.startNode(killed);
      assertWholeAfter("a killed JVM");
    });
  }

  @Test
  void theStandbyWithAllWritesWinsEvenAfterItsRestartAndTheLostPrimaryIsRewound() throws Exception {
    whileAClientWrites(() -> {
      recipes.stopNode("host2");
      cluster.awaitWrites(client);
      cluster.cutPower("host3");
      cluster.ask("host1", "set synchronous_commit = local; insert into numbers values (-1)");
      cluster.cutPower("host1");
      // A node that is away keeps its score, which may be the better one.
      lab.pk("node attribute host2 master-db=1000");
      lab.pk("node attribute host3 master-db=990");

      recipes.startNode("host2");
      lab.eventually(
          () -> assertThat(lab.pk("status")).contains("host1 is OFFLINE", "host3 is OFFLINE"));
      cluster.boot("host3");

      lab.eventually(PostgresCluster.POLL, cluster::primary);
      assertThat(cluster.lost(client)).isEmpty();
      cluster.awaitWrites(client);
      cluster.boot("host1");
      awaitCrashed("rewind");
      recipes.typeInVain("Start a primary that has crashed", "host1");
      cluster.repair("host1");
      cluster.repair("host1");
      assertWholeAfter("a rewind that was typed twice");
      assertThat(cluster.ask("host1", "select n from numbers where n < 0")).isEmpty();
    });
  }

  @Test
  void theLastPrimaryStartsAgainAfterAllHostsHaveLostPower() throws Exception {
    whileAClientWrites(() -> {
      for (String host : HostLab.HOSTS) {
        cluster.cutPower(host);
      }
      // A new namespace counts as another machine, and no node is left to fence the old one.
      for (String host : HostLab.HOSTS) {
        lab.eventually(PostgresCluster.POLL, () -> lab.pk("fence confirm --force " + host));
      }
      for (String host : HostLab.HOSTS) {
        cluster.boot(host);
        lab.awaitNodes(List.of(host));
      }
      awaitCrashed("start");
      recipes.typeInVain("Rewind a former primary", "host1");
      recipes.typeInVain("Copy the primary", "host1");

      recipes.type("Start a primary that has crashed", "host1");

      assertWholeAfter("a loss of power");
      assertThat(cluster.primary()).isEqualTo("host1");
    });
  }

  @Test
  void aFormerPrimaryWithMoreRecordsLosesToAStandbyOfItsSuccessor() throws Exception {
    whileAClientWrites(() -> {
      for (String host : HostLab.HOSTS) {
        cluster.ask(host, "checkpoint");
        cluster.awaitWrites(client);
      }
      // With so many changed pages, the first checkpoint of the successor takes minutes.
      cluster.ask("host1", "create table pages as select generate_series(1, 500000)");
      cluster.awaitWrites(client);
      lab.plug("host1", false);
      writeAlone("host1");
      lab.eventually(() -> assertThat(lab.isOn("host1")).isFalse());
      cluster.awaitWrites(client);
      cluster.cutPower(cluster.primary());
      cluster.boot("host1");

      lab.eventually(PostgresCluster.POLL, cluster::primary);
      assertThat(cluster.lost(client)).isEmpty();
    });
  }

  @Test
  void aHostWithANewDiskDoesNotCountUntilItHasACopy() throws Exception {
    whileAClientWrites(() -> {
      recipes.stopNode("host2");
      cluster.awaitWrites(client);
      recipes.stopNode("host3");
      recipes.stopNode("host1");
      lab.on("host3", "rm -r /var/lib/postgresql/*");
      recipes.type("Set up each host", "host3");
      lab.pk("node attribute host2 master-db=1000");
      recipes.startNode("host2");
      recipes.startNode("host3");
      lab.awaitNodes(List.of("host2", "host3"));
      assertNoPromotion("host2");

      recipes.startNode("host1");
      cluster.awaitWrites(client);
      recipes.type("Copy the primary", "host3");
      assertWholeAfter("a new disk");
    });
  }

  @Test
  void aPrimaryWhoseTimelineWasUsedAgainStaysOutUntilItHasACopy() throws Exception {
    whileAClientWrites(() -> {
      lab.on("host2", "sed -i /replicator/d /var/lib/postgresql/ha/pg_hba.conf");
      cluster.ask("host2", "select pg_reload_conf()");
      cluster.switchOver("host2");
      writeAlone("host2");
      recipes.stopNode("host2");
      // As if it had gone before its first monitor, which rules out those that do not follow.
      lab.pk("node attribute host1 master-db=1000");
      cluster.awaitWrites(client);
      recipes.stopNode("host1");
      recipes.startNode("host2");
      lab.awaitNodes(List.of("host2"));
      assertNoPromotion("host3");

      recipes.startNode("host1");
      cluster.awaitWrites(client);
      recipes.typeInVain("Rewind a former primary", "host2");
      recipes.type("Copy the primary", "host2");
      assertWholeAfter("two promotions to one timeline");
    });
  }

  /** Writes megabytes that no standby receives. */
  private void writeAlone(String host) throws Exception {
    lab.on(
        host,
        "runuser -u postgres -- psql -c 'set synchronous_commit = local' -c 'create table alone as select generate_series(1, 100000)'");
  }

  private void assertNoPromotion(String standby) {
    lab.eventually(() -> cluster.ask(standby, "select 1"));
    await()
        .during(Duration.ofSeconds(12))
        .atMost(Duration.ofSeconds(20))
        .pollInterval(PostgresCluster.POLL)
        .until(cluster::primaries, List::isEmpty);
  }

  private void whileAClientWrites(Story story) throws Exception {
    try (HostLab hosts = new HostLab(folder, "/usr/lib/postgresql", PafCluster.AGENT)) {
      lab = hosts;
      cluster = new PafCluster(lab);
      recipes = cluster.recipes;
      try (NumberWriter writer = cluster.start()) {
        client = writer;
        assertWholeAfter("the first start");
        story.run();
      } finally {
        System.out.println(lab.pk("status"));
      }
    }
  }

  private void stopAll() throws Exception {
    recipes.type("Stop all hosts", "host1");
    for (String host : HostLab.HOSTS) {
      lab.on(host, "test ! -e /var/lib/postgresql/ha/postmaster.pid");
    }
  }

  private void awaitCrashed(String verb) {
    lab.awaitNodes(HostLab.HOSTS);
    lab.eventually(
        () -> assertThat(lab.pk("status")).contains("blocked", "pk-paf " + verb + " db on host1"));
  }

  private void assertWholeAfter(String event) throws Exception {
    cluster.awaitWrites(client);
    cluster.awaitWhole();
    cluster.awaitWrites(client);
    assertThat(cluster.lost(client)).as("lost by " + event).isEmpty();
    assertThat(lab.holders()).endsWith(cluster.primary());
    System.out.printf(
        "after %s: %d writes, and pauses of %d ms so far%n",
        event, client.confirmed().size(), client.pauses().toMillis());
  }
}
