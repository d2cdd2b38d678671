package io.pacekeeper.compatibility.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobLedger;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.awaitility.core.ConditionFactory;

/**
 * The recorded application in PostgreSQL that was down for some due times of a former schedule. The
 * charging has {@code exactlyOnce}, so they are open as missed. The polling has skipped them, and a
 * cleanup has dropped those of its failed runs.
 */
final class Gaps {
  static final String ROWS = "gaps.sql";
  static final String HISTORIES = "gaps-histories.json";

  private static final List<String> JOBS = List.of("charging", "polling");
  private static final Duration OFTEN = Duration.ofSeconds(1);

  private final String url;
  private final Queue<Instant> charged = new ConcurrentLinkedQueue<>();
  private final Queue<Instant> polled = new ConcurrentLinkedQueue<>();

  Gaps(String url) {
    this.url = url;
  }

  /** Leaves that state in the database. */
  void bringAbout() {
    try (HaNode node = join(OFTEN)) {
      patiently().until(() -> !charged.isEmpty() && ledger(node, "polling").openCount() > 1);
    }
    Instant back = Instant.now().plus(OFTEN.multipliedBy(4));
    patiently().until(() -> Instant.now().isAfter(back));
    try (HaNode node = join(Office.RARELY)) {
      patiently().until(() -> ledger(node, "charging").openCount() > 1);
      patiently().until(() -> ledger(node, "polling").skippedCount() > 1);
      node.admin().cleanup("polling").apply();
      patiently().until(() -> !ledger(node, "polling").dropped().isEmpty());
    }
  }

  /** Returns what {@code pk job history} shows of each job. */
  JsonNode histories() throws IOException, ReflectiveOperationException {
    ObjectMapper json = new ObjectMapper();
    ObjectNode all = json.createObjectNode();
    for (String job : JOBS) {
      all.set(job, json.readTree(new Pk(url).run("job", "history", job, "--json")));
    }
    return all;
  }

  /** Runs what is open on a new node, and compares that with the histories of the release. */
  void assertThatOnlyTheMissedTimesAreMadeUp(JsonNode released)
      throws IOException, ReflectiveOperationException {
    List<Instant> missed = new ArrayList<>();
    for (JsonNode times : released.at("/charging/open")) {
      assertThat(times.path("reason").asText()).isEqualToIgnoringCase("missed");
      Instant first = Instant.parse(times.path("first").asText());
      for (int i = 0; i < times.path("count").asInt(); i++) {
        missed.add(first.plus(OFTEN.multipliedBy(i)));
      }
    }
    assertThat(missed).hasSizeGreaterThan(1);
    // The jobs become due again in the end.
    Instant later = missed.get(0).plus(Duration.ofDays(1));

    try (HaNode node = join(Office.RARELY)) {
      patiently().until(() -> StoredClusterTest.started(node.status()).containsAll(JOBS));
      assertThat(charged).filteredOn(later::isAfter).isEmpty();
      node.admin().runJob("charging").open().applyAndWait(Office.TIMEOUT);
      // A run writes the ledger anew.
      node.admin().trigger("polling").apply();
      patiently().until(() -> !polled.isEmpty());
    }

    assertThat(charged).filteredOn(later::isAfter).containsExactlyElementsOf(missed);
    JsonNode today = histories();
    assertThat(today.at("/charging/open")).isEmpty();
    for (String spans : List.of("/polling/skipped", "/polling/dropped")) {
      assertThat(released.at(spans)).isNotEmpty();
      assertThat(JsonComparison.missing(released.at(spans), today.at(spans))).isEmpty();
    }
    assertThat(polled).allMatch(missed.get(missed.size() - 1).plus(OFTEN)::isBefore);
  }

  private HaNode join(Duration rate) {
    return Shop.nodeInDatabase(url, "node1")
        .resource(Job.fixedRate("charging", rate, this::charge).exactlyOnce(true).build())
        .resource(Job.fixedRate("polling", rate, this::poll).build())
        .join();
  }

  private void charge(JobRun run) throws SQLException {
    try (Connection transaction = DriverManager.getConnection(url)) {
      transaction.setAutoCommit(false);
      run.complete(transaction);
      transaction.commit();
    }
    charged.add(run.dueTime());
  }

  private void poll(JobRun run) throws IOException {
    polled.add(run.dueTime());
    throw new IOException("the supplier does not answer");
  }

  private static JobLedger ledger(HaNode node, String job) {
    return JobLedger.of(node.admin().checkpoints(job).get(0)).orElseThrow();
  }

  private static ConditionFactory patiently() {
    return await().atMost(Office.TIMEOUT).ignoreExceptions();
  }
}
