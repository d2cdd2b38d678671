package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** PostgreSQL by the manual's recipe with PAF, while a client writes. */
@Tag("thorough")
class PafPostgresTest extends PafStory {
  @Test
  void plannedWorkNeedsNoRepair() throws Exception {
    whileAClientWrites(() -> {
      cluster.switchOver("host3");
      assertWholeAfter("a switchover");
      assertThat(cluster.primary()).isEqualTo("host3");

      recipes.shell("host1", "pk resource restart db");
      assertWholeAfter("a restart");

      stopAll();
      recipes.shell("host1", "pk cluster start --all");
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
      assertWholeAfter("a rewind");
      assertThat(lab.pk("history"))
          .contains("db is being repaired on host1", "db was repaired on host1 by a rewind");
      assertThat(cluster.ask("host1", "select n from numbers where n < 0")).isEmpty();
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
      cluster.writeAlone("host1");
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
      lab.pk("node attribute host2 master-db=1000");
      recipes.startNode("host2");
      recipes.startNode("host3");
      lab.awaitNodes(List.of("host2", "host3"));
      assertNoPromotion("host2");

      recipes.startNode("host1");
      cluster.awaitWrites(client);
      assertWholeAfter("a new disk");
    });
  }

  @Test
  void aPrimaryWhoseTimelineWasUsedAgainStaysOutUntilItHasACopy() throws Exception {
    whileAClientWrites(() -> {
      lab.on("host2", "sed -i /replicator/d /var/lib/postgresql/ha/pg_hba.conf");
      cluster.ask("host2", "select pg_reload_conf()");
      cluster.switchOver("host2");
      cluster.writeAlone("host2");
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
      assertWholeAfter("two promotions to one timeline");
    });
  }

  private void assertNoPromotion(String standby) {
    lab.eventually(() -> cluster.ask(standby, "select 1"));
    await()
        .during(Duration.ofSeconds(12))
        .atMost(Duration.ofSeconds(20))
        .pollInterval(PostgresCluster.POLL)
        .until(cluster::primaries, List::isEmpty);
  }

  private void stopAll() throws Exception {
    recipes.shell("host1", "pk cluster stop --all");
    for (String host : HostLab.HOSTS) {
      lab.on(host, "test ! -e /var/lib/postgresql/ha/postmaster.pid");
    }
  }
}
