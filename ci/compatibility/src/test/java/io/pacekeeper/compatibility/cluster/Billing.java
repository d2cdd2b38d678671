package io.pacekeeper.compatibility.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.postgresql.PostgresNode;
import io.pacekeeper.programs.PostgresServer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;

/**
 * The recorded application in PostgreSQL. Each start of its service and each run of its jobs adds a
 * row and counts up a checkpoint, in one transaction.
 */
final class Billing {
  static final String TABLE =
      "create table work (resource text, number integer, token bigint, due text)";

  private final String url;
  private final CountDownLatch runsMayEnd;
  private final Queue<String> runs = new ConcurrentLinkedQueue<>();

  Billing(String url) {
    this(url, new CountDownLatch(0));
  }

  /** Until the latch opens, a run of invoices waits after its commit, and one of refunds before. */
  Billing(String url, CountDownLatch runsMayEnd) {
    this.url = url;
    this.runsMayEnd = runsMayEnd;
  }

  PostgresNode.Builder node(String name) {
    return Shop.nodeInDatabase(url, name)
        .resource(Resource.whileOpen("importer", this::open).build().withTransactions())
        .resource(job("invoices"))
        .resource(job("refunds"));
  }

  private Resource job(String id) {
    return Job.fixedRate(id, Office.RARELY, this::run).catchUp(0).exactlyOnce(true).build();
  }

  private AutoCloseable open(Activation activation) throws SQLException {
    try (Connection transaction = begin()) {
      work(transaction, activation, activation.checkpoints().in(transaction), "");
      transaction.commit();
    }
    return () -> {};
  }

  private void run(JobRun run) throws SQLException, InterruptedException {
    Activation activation = run.activation();
    try (Connection transaction = begin()) {
      run.complete(transaction);
      work(transaction, activation, activation.checkpoints(), run.dueTime().toString());
      runs.add(activation.resource() + ", attempt " + run.attempt());
      if (activation.resource().equals("refunds")) {
        runsMayEnd.await();
      }
      transaction.commit();
    }
    runsMayEnd.await();
  }

  private Connection begin() throws SQLException {
    Connection transaction = DriverManager.getConnection(url);
    transaction.setAutoCommit(false);
    return transaction;
  }

  private static void work(
      Connection transaction, Activation activation, Checkpoints checkpoints, String due)
      throws SQLException {
    int number = Integer.parseInt(checkpoints.get("number").orElse("0")) + 1;
    checkpoints.save("number", Integer.toString(number));
    try (PreparedStatement insert =
        transaction.prepareStatement("insert into work values (?, ?, ?, ?)")) {
      insert.setString(1, activation.resource());
      insert.setInt(2, number);
      insert.setLong(3, activation.fencingToken());
      insert.setString(4, due);
      insert.executeUpdate();
    }
  }

  /** Waits for the state that is recorded. */
  void awaitTheMiddleOfItsRuns() {
    await()
        .atMost(Office.TIMEOUT)
        .untilAsserted(() -> {
          assertThat(runs).hasSize(2);
          assertThat(numbers("invoices")).containsExactly("1");
          assertThat(numbers("importer")).isNotEmpty();
        });
  }

  /** Checks that only the run without a commit is repeated, and that all go on counting. */
  void assertThatTheWorkGoesOn(HaNode node, JobStatus invoices, JobStatus refunds)
      throws SQLException {
    await()
        .atMost(Office.TIMEOUT)
        .ignoreExceptions()
        .untilAsserted(() -> {
          assertThat(StoredClusterTest.started(node.status()))
              .contains("importer", "invoices", "refunds");
          assertThat(Office.job(node, "invoices").lastSuccess()).isNotNull();
          assertThat(Office.job(node, "refunds").lastSuccess()).isNotNull();
        });
    assertThat(runs).containsExactly("refunds, attempt 2");
    assertThat(column("due", "invoices")).containsExactly(invoices.last().dueTime().toString());
    assertThat(column("due", "refunds")).containsExactly(refunds.last().dueTime().toString());

    await()
        .atMost(Office.TIMEOUT)
        .ignoreExceptions()
        .untilAsserted(() -> node.admin().trigger("invoices").apply());
    await()
        .atMost(Office.TIMEOUT)
        .untilAsserted(() -> assertThat(numbers("invoices")).containsExactly("1", "2"));
    assertThat(numbers("importer")).startsWith("1", "2").doesNotHaveDuplicates();
    for (String resource : List.of("importer", "invoices")) {
      assertThat(column("token", resource).stream().map(Long::valueOf))
          .as("the tokens of " + resource)
          .isSorted()
          .doesNotHaveDuplicates();
    }
  }

  private List<String> numbers(String resource) throws SQLException {
    return column("number", resource);
  }

  private List<String> column(String name, String resource) throws SQLException {
    return PostgresServer.query(
        url, "select %s from work where resource = '%s' order by number".formatted(name, resource));
  }
}
