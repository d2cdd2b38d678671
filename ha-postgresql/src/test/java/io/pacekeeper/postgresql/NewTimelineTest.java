package io.pacekeeper.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.programs.PostgresServer;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * After a promotion a job with exactlyOnce withholds nothing: its work went back with its record.
 */
@Tag("thorough")
class NewTimelineTest extends OnPostgres {
  private static final Duration RATE = Duration.ofSeconds(1);

  /** A mark counts for so long after it was written. */
  private static final Duration CLOCK_SKEW = Duration.ofSeconds(10);

  private PostgresServer replica;
  private String primary;
  private HaNode node;

  @BeforeEach
  void join() throws Exception {
    sql("create table charge (due bigint)");
    replica = closing(server.newReplica());
    primary = through(server.address() + "," + replica.address()) + "&targetServerType=primary";
    node = join("a");
    join("b");
    node.admin().setProperty("max-lease", "6s").apply();
    Instant set = Instant.now();
    soon().until(() -> charges(through(replica.address())).stream().anyMatch(set::isBefore));
  }

  @AfterEach
  void repairServer() throws Exception {
    closeAll();
    server.stop();
    server.start();
  }

  private HaNode join(String name) {
    Job billing =
        Job.fixedRate("billing", RATE, this::bill)
            .exactlyOnce(true)
            .catchUp(1000)
            .retries(100)
            .retryDelay(RATE);
    return closing(
        node(primary, name).lease(Duration.ofSeconds(6)).resource(billing.build()).join());
  }

  private void bill(JobRun run) throws SQLException {
    try (Connection work = transaction(primary)) {
      run.complete(work);
      work.createStatement()
          .execute("insert into charge values (" + run.dueTime().toEpochMilli() + ")");
      work.commit();
    }
  }

  private static List<Instant> charges(String url) throws SQLException {
    return PostgresServer.query(url, "select due from charge order by due").stream()
        .map(due -> Instant.ofEpochMilli(Long.parseLong(due)))
        .toList();
  }

  private JobLedger ledger(String job) {
    return JobLedger.of(node.admin().checkpoints(job).get(0)).orElseThrow();
  }

  private List<Instant> awaitChargeAfter(Instant time) {
    return soon()
        .pollInterval(RATE.dividedBy(4))
        .ignoreExceptions()
        .until(() -> charges(primary), all -> all.stream().anyMatch(time::isBefore));
  }

  private void eachDueTimeGetsOneCharge() {
    List<Instant> charges = awaitChargeAfter(Instant.now().plus(CLOCK_SKEW));
    assertThat(charges)
        .isEqualTo(
            Stream.iterate(charges.get(0), due -> due.plus(RATE)).limit(charges.size()).toList());
    assertThat(ledger("billing").openCount()).isZero();
  }

  @Test
  void aPlannedSwitchoverLosesNoDueTime() throws Exception {
    server.stop();
    replica.promote();

    eachDueTimeGetsOneCharge();
  }

  @Test
  void aFailoverToAReplicaThatLacksCommitsWhichTheNodesRememberLosesNoDueTime() throws Exception {
    replica.stop();
    awaitChargeAfter(Instant.now().plus(RATE));
    server.crash();
    replica.start();
    replica.promote();

    eachDueTimeGetsOneCharge();
  }

  @Test
  void aDumpWithholdsEvenIfAPromotionFollowsBeforeTheJobStarts() throws Exception {
    String database = "--dbname=postgresql://postgres@" + server.address() + "/" + name;
    server.run("pg_dump", database, "--schema=pacekeeper", "--format=custom", "--file=" + name);
    awaitChargeAfter(Instant.now().plus(RATE).plus(RATE));
    dropSchema();
    server.run("pg_restore", database, "--single-transaction", name);
    soon()
        .ignoreExceptions()
        .until(() -> node.status().warnings().toString().contains("the store went back"));
    server.stop();
    replica.promote();

    assertThat(awaitChargeAfter(Instant.now().plus(CLOCK_SKEW))).doesNotHaveDuplicates();
    assertThat(ledger("billing").open())
        .isNotEmpty()
        .allMatch(times -> times.reason() == JobLedger.Reason.WITHHELD);
  }
}
