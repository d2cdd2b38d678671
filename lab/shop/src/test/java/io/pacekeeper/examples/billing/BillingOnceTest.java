package io.pacekeeper.examples.billing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.postgresql.PostgresCluster;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.programs.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Real JVMs are killed and paused before, during and after the commit of a billing job.
 *
 * <p>The job has {@code exactlyOnce}. There are 12 faults, or as many as {@code
 * -Dpacekeeper.faults} says. Another test lets runs fail at random through ten kills, and then runs
 * the open due times.
 */
@Tag("thorough")
class BillingOnceTest {
  private static final int FAULTS = Integer.getInteger("pacekeeper.faults", 12);
  private static final Duration WAIT = Duration.ofMinutes(2);

  /** Nothing is unique, so a second charge would show. Each commit takes 60 ms. */
  private static final String SCHEMA =
      """
      create table customer as select generate_series(1, 100) as id;
      create table charge (customer bigint, due timestamptz);
      create function slow() returns trigger language plpgsql as 'begin perform pg_sleep(0.06); return new; end';
      create constraint trigger slow after insert on charge initially deferred
        for each row when (new.customer = 1) execute function slow();
      """;

  private final Map<Long, ChildJvm> jvms = new HashMap<>();
  private String url;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  @Test
  void eachCustomerIsChargedOnceForEachDueTime() throws Exception {
    assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");
    System.out.println("the logs are in " + folder);
    try (PostgresServer server = new PostgresServer();
        AutoCloseable all = () -> jvms.values().forEach(ChildJvm::close)) {
      String name = server.newDatabase();
      url = server.url(name, name);
      PostgresServer.query(url, SCHEMA);
      start();
      for (int i = 0; i < FAULTS; i++) {
        start();
        inject((i % 2 == 0 ? "KILL-" : "STOP-") + List.of("before", "during", "after").get(i % 3));
      }

      assertEachIsChargedOnce();
      int ended = 0;
      for (ChildJvm jvm : jvms.values()) {
        assertThat(jvm.output()).doesNotContain(PostgresServer.PASSWORD);
        ended += jvm.output().contains("ends the open transaction") ? 1 : 0;
      }
      System.out.printf(
          "%s faults, %s due times, %s hanging transactions ended%n",
          FAULTS, number("select count(distinct due) from charge"), ended);
      assertThat(ended).isPositive();
    }
  }

  @Test
  void runsThatFailAtRandomAreChargedOnceWhenTheOpenTimesHaveRun() throws Exception {
    assumeTrue(PostgresServer.installed(), "PostgreSQL is not installed");
    try (PostgresServer server = new PostgresServer();
        AutoCloseable all = () -> jvms.values().forEach(ChildJvm::close)) {
      String name = server.newDatabase();
      url = server.url(name, name);
      PostgresServer.query(url, SCHEMA);
      Files.createFile(folder.resolve(CommitFaults.CONFLICTS));
      start();
      for (int i = 0; i < 10; i++) {
        start();
        inject("KILL-" + List.of("before", "during", "after").get(i % 3));
      }
      Files.delete(folder.resolve(CommitFaults.CONFLICTS));
      try (PostgresCluster cluster = PostgresCluster.connect(url, "billing")) {
        Callable<JobLedger> ledger =
            () -> JobLedger.of(cluster.admin().checkpoints("billing").get(0)).orElseThrow();
        long open =
            await()
                .atMost(WAIT)
                .until(ledger, read -> read.runs().stream().allMatch(run -> run.causes().isEmpty()))
                .openCount();
        assertThat(open).isGreaterThan(5);

        cluster.admin().runJob("billing").open().applyAndWait(WAIT);

        assertThat(ledger.call().openCount()).isZero();
        System.out.printf(
            "%s of %s due times were open%n",
            open, number("select count(distinct due) from charge"));
      }
      assertEachIsChargedOnce();
    }
  }

  private void assertEachIsChargedOnce() throws SQLException {
    assertThat(
            number(
                "select count(*) from (select from charge group by due, customer having count(*) > 1) twice"))
        .as("double charges")
        .isZero();
    assertThat(
            number(
                "select 100 * (extract(epoch from max(due) - min(due))::bigint + 1) - count(*) from charge"))
        .as("missing charges")
        .isZero();
  }

  private void inject(String fault) throws Exception {
    Path named = folder.resolve("victim");
    Files.writeString(named, "");
    Files.createFile(folder.resolve(fault));
    String pid =
        await(fault).atMost(WAIT).until(() -> Files.readString(named), text -> !text.isEmpty());
    long charges = number("select count(*) from charge");
    await("runs after " + fault)
        .atMost(WAIT)
        .until(() -> number("select count(*) from charge") >= charges + 200);

    // It goes on with its commit, until it notices the end of its lease.
    Process victim = jvms.get(Long.valueOf(pid)).process();
    ChildJvm.signal(victim, "CONT");
    victim.destroy();
    ChildJvm.awaitEnd(victim);
  }

  private long number(String query) throws SQLException {
    return Long.parseLong(PostgresServer.query(url, query).get(0));
  }

  /** Without a companion a paused JVM stays, and so does its transaction. */
  private void start() throws IOException {
    String node = "node" + jvms.size();
    ChildJvm jvm =
        ChildJvm.startBy(
            List.of("env", "JAVA_TOOL_OPTIONS=-Dfaults=" + folder, "SPRING_DATASOURCE_URL=" + url),
            folder.resolve(node + ".log"),
            CommitFaults.class,
            "--spring.config.name=billing",
            "--spring.main.web-application-type=none",
            "--spring.datasource.hikari.maximum-pool-size=2",
            "--billing.cron=* * * * * *",
            "--pacekeeper.store=datasource",
            "--pacekeeper.cluster=billing",
            "--pacekeeper.node=" + node,
            "--pacekeeper.lease=3s",
            "--pacekeeper.warmup=false",
            "--pacekeeper.companion=" + (jvms.size() / 6 % 2 == 0 ? "off" : "required"));
    jvms.put(jvm.process().pid(), jvm);
    await()
        .atMost(WAIT)
        .failFast("see the log of " + node, () -> !jvm.process().isAlive())
        .until(() -> jvm.output().contains(node + " joined"));
  }
}
