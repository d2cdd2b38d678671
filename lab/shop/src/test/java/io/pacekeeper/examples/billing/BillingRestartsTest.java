package io.pacekeeper.examples.billing;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.programs.PostgresServer;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Takes the billing job through ten rolling restarts, on PostgreSQL and two real JVMs. */
@Tag("thorough")
class BillingRestartsTest {
  private static final int ROLLOUTS = Integer.getInteger("pacekeeper.rollouts", 10);
  private static final Duration WAIT = ofMinutes(2);
  private static final int AFTER_SIGTERM = 143;

  /** Charges have no unique key, so a second one would show. From the sixth on they are slow. */
  private static final String SCHEMA =
      """
      create table customer as select generate_series(1, 1000) as id;
      create table billed (due timestamptz primary key, attempt serial);
      create table charge (customer bigint, due timestamptz);
      create table pace as select 0.5 as seconds;
      create function slow() returns trigger language plpgsql as
        'begin perform pg_sleep(seconds) from pace; return new; end';
      create trigger slow before insert on charge
        for each row when (new.customer > 5) execute function slow();
      """;

  private final List<Process> all = new ArrayList<>();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  @Test
  void eachCustomerIsChargedOnceThroughRollingRestartsAndNoJvmHalts() throws Exception {
    assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");
    System.out.println("the logs are in " + folder);
    try (PostgresServer database = new PostgresServer();
        EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"));
        AutoCloseable jvms = () -> all.forEach(one -> one.destroyForcibly().onExit().join())) {
      database.query(SCHEMA);
      zooKeeper.start();
      start(zooKeeper, database);
      awaitSlowCharge(database);
      start(zooKeeper, database);

      for (int i = 0; i < 2 * ROLLOUTS; i++) {
        awaitSlowCharge(database);
        assertThat(database.query("select 1 from charge")).isEmpty();
        // A run gives up between two short statements. A long one has to be cancelled.
        database.query("update pace set seconds = " + (i % 2 == 0 ? 3600 : 0.5));
        stop(i);
        start(zooKeeper, database);
      }
      database.query("update pace set seconds = 0");

      await().atMost(WAIT).until(() -> !database.query("select 1 from billed").isEmpty());
      stop(2 * ROLLOUTS);
      stop(2 * ROLLOUTS + 1);
      assertThat(database.query("select customer from charge"))
          .hasSize(1000)
          .doesNotHaveDuplicates();
      assertThat(Integer.parseInt(database.query("select attempt from billed").get(0)))
          .isGreaterThan(2 * ROLLOUTS);

      assertThat(log(1)).content().contains("canceling statement due to user request");
    }
  }

  private static void awaitSlowCharge(PostgresServer database) {
    await()
        .atMost(WAIT)
        .until(() ->
            !database
                .query("select 1 from pg_stat_activity where wait_event = 'PgSleep'")
                .isEmpty());
  }

  private Path log(int number) {
    return folder.resolve(number + ".log");
  }

  private void stop(int number) {
    Process jvm = all.get(number);
    jvm.destroy();
    assertThat(jvm.onExit()).succeedsWithin(WAIT);
    assertThat(jvm.exitValue()).as("the exit status in " + log(number)).isEqualTo(AFTER_SIGTERM);
  }

  private void start(EmbeddedZooKeeper zooKeeper, PostgresServer database) throws IOException {
    String node = "node" + all.size() % 2;
    Path log = log(all.size());
    ProcessBuilder jvm =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx192m",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            Billing.class.getName(),
            "--spring.config.name=billing",
            "--spring.main.web-application-type=none",
            "--spring.datasource.url=" + database.url(),
            "--pacekeeper.servers=" + zooKeeper.connectString(),
            "--pacekeeper.cluster=billing",
            "--pacekeeper.node=" + node,
            "--pacekeeper.warmup=false");
    jvm.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    Process process = jvm.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    all.add(process);
    await()
        .atMost(WAIT)
        .failFast("see " + log, () -> !process.isAlive())
        .until(() -> Files.readString(log).contains(node + " joined"));
  }
}
