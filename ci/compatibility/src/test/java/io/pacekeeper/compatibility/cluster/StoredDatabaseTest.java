package io.pacekeeper.compatibility.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.compatibility.Release;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.postgresql.PostgresCluster;
import io.pacekeeper.programs.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a released version has left works in PostgreSQL: its database, its backup, its program. */
@Tag("slow")
class StoredDatabaseTest {
  static final String FILE = "database.sql";

  private static PostgresServer server;

  private String url;

  @BeforeAll
  static void startServer() throws Exception {
    assumeTrue(
        PostgresServer.installed(), "PostgreSQL is not installed: apt-get install postgresql");
    server = new PostgresServer();
  }

  @AfterAll
  static void stopServer() throws IOException {
    if (server != null) {
      server.close();
    }
  }

  @BeforeEach
  void createDatabase() throws SQLException {
    String name = server.newDatabase();
    url = server.url(name, name);
  }

  /** The nodes that wrote the rows have crashed; their leases have to be waited out. */
  @ParameterizedTest
  @EnumSource(from = "V0_5_0")
  void newNodesRepeatOnlyTheRunThatHadNotCommitted(Release release) throws Exception {
    for (String migration : MigrationsTest.of(release)) {
      PostgresServer.query(url, release.text(migration));
    }
    PostgresServer.query(url, Billing.TABLE);
    DatabaseRows.load(url, release.text(FILE));
    JobStatus invoices = job("invoices");
    JobStatus refunds = job("refunds");
    assertThat(invoices.last()).isNotNull();
    assertThat(refunds.isRunning()).isTrue();

    Billing billing = new Billing(url);
    try (HaNode node1 = billing.node("node1").start();
        HaNode node3 = billing.node("node3").join()) {
      node1.join();
      billing.assertThatTheWorkGoesOn(node3, invoices, refunds);
    }
  }

  @ParameterizedTest
  @EnumSource(from = "V0_5_0")
  void itsBackupOfZooKeeperIsRestoredAndRuns(Release release, @TempDir Path folder)
      throws Exception {
    BackupFileTest.restore(release, new Pk(url), folder);

    Office office = new Office();
    try (HaNode node = office.declare(Shop.nodeInDatabase(url, "node1")).start();
        HaNode other = office.declare(Shop.nodeInDatabase(url, "node2")).join()) {
      node.join();
      office.assertThatTheWorkGoesOn(node);
    }
  }

  /** This part of the program needs a database, so it is no test of its own. */
  @Test
  void theProgramOfTheFirstReleaseWithPostgresRuns() throws ReflectiveOperationException {
    Class.forName("com.example.release050.Charges")
        .getMethod("runOn", String.class)
        .invoke(null, url);
  }

  private JobStatus job(String id) {
    try (PostgresCluster tool = PostgresCluster.connect(url, Shop.CLUSTER)) {
      return JobStatus.of(tool.admin().checkpoints(id).get(0).values()).orElseThrow();
    }
  }
}
