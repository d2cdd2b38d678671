package io.pacekeeper.lab.processes;

import static io.pacekeeper.lab.processes.EvidenceCluster.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.io.CleanupMode.ON_SUCCESS;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.postgresql.PostgresNode;
import io.pacekeeper.postgresql.connection.Schema;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.programs.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A rolling upgrade on PostgreSQL migrates the schema under working nodes of 0.5.0. */
@Tag("thorough")
class SchemaUpgradeTest {
  private static final String TODAY = System.getProperty("java.class.path");

  /** Runs on both versions. Its arguments are the database and its name. */
  static final class Application {
    public static void main(String[] arguments) throws IOException {
      Job job =
          Job.fixedRate(
                  "billing", Duration.ofSeconds(1), run -> bill(run, arguments[0], arguments[1]))
              .exactlyOnce(true)
              .catchUp(1000);
      try (HaNode node =
          PostgresNode.builder(arguments[0])
              .cluster("shop")
              .node(arguments[1])
              .resource(job.build())
              .join()) {
        System.out.println("it is ready");
        System.in.readAllBytes();
      }
    }

    /** Its transaction is open most of the time. */
    private static void bill(JobRun run, String url, String node) throws SQLException {
      try (Connection db = DriverManager.getConnection(url);
          PreparedStatement charge =
              db.prepareStatement("insert into charge select ?, ? from pg_sleep(0.6)")) {
        db.setAutoCommit(false);
        run.complete(db);
        charge.setTimestamp(1, Timestamp.from(run.dueTime()));
        charge.setString(2, node);
        charge.execute();
        db.commit();
      }
    }
  }

  private final List<ChildJvm> jvms = new ArrayList<>();

  @TempDir(cleanup = ON_SUCCESS)
  Path folder;

  @Test
  void aBillingJobLosesAndRepeatsNoDueTimeEvenInARollback() throws Exception {
    assumeTrue(
        PostgresServer.installed(), "PostgreSQL is not installed: apt-get install postgresql");
    String released = ReleasedLibrary.classPath(ReleasedLibrary.V0_5_0);
    try (PostgresServer server = new PostgresServer();
        AutoCloseable all = () -> jvms.forEach(ChildJvm::close)) {
      server.query("create table charge (due timestamptz, node text)");
      Process first = start(server, released, "old1");
      awaitCharges(server, "old1");
      Process second = start(server, released, "old2");
      assertThat(server.query(Schema.STATE)).containsExactly("1");

      Process newer = start(server, TODAY, "new1");
      assertThat(server.query(Schema.STATE)).containsExactly("2");
      awaitCharges(server, "old1");
      end(second);
      end(first);
      awaitCharges(server, "new1");
      Process back = start(server, released, "old3");
      ChildJvm.signal(newer, "KILL");
      awaitCharges(server, "old3");
      start(server, TODAY, "new2");
      end(back);
      awaitCharges(server, "new2");

      assertThat(
              server.query(
                  "select count(*) = count(distinct due) and count(*) = extract(epoch from max(due) - min(due)) + 1 from charge"))
          .as("each due time once, in %s", server.query("select charge::text from charge"))
          .containsExactly("t");
    }
  }

  private static void end(Process jvm) throws Exception {
    jvm.getOutputStream().close();
    assertThat(ChildJvm.awaitEnd(jvm)).isZero();
  }

  private void awaitCharges(PostgresServer server, String node) throws SQLException {
    String own = "select 1 from charge where node = '" + node + "'";
    int before = server.query(own).size();
    patiently().alias("see " + folder).until(() -> server.query(own).size() >= before + 3);
  }

  private Process start(PostgresServer server, String classPath, String node) throws IOException {
    ChildJvm jvm =
        ChildJvm.startOn(
            classPath, folder.resolve(node + ".log"), Application.class, server.url(), node);
    jvms.add(jvm);
    patiently().untilAsserted(() -> assertThat(jvm.output()).contains("it is ready"));
    return jvm.process();
  }
}
