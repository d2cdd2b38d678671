package io.pacekeeper.compatibility.application;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Splitter;
import io.pacekeeper.api.HaNode;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The requests to the actuator's admin endpoint: each verb, each parameter, and some refusals. The
 * answers depend on the requests before, so add new ones at the end.
 */
final class AdminRequests {
  private static final String ENDPOINT = "/actuator/pacekeeperadmin";

  private static final List<String> PREVIEWS =
      List.of(
          "verb=move&resource=ledger&node=node2&sticky=true",
          "verb=standby&node=node1",
          "verb=disable&resource=unknown",
          "verb=disable");

  private static final List<String> CHANGES =
      List.of(
          "verb=move&resource=ledger&node=node2&sticky=true&lasting=1h",
          "verb=clear&resource=ledger&node=node2",
          "verb=ban&resource=ledger&node=node2&lasting=1h",
          "verb=move&resource=ledger&node=node2",
          "verb=clear&resource=ledger",
          "verb=move&resource=search",
          "verb=rebalance&maxMoves=1",
          "verb=restart&resource=ledger",
          "verb=disable&resource=ledger&reason=upgrade&lasting=1h&owner=ann",
          "verb=enable&resource=ledger&owner=ann",
          "verb=enable&resource=ledger",
          "verb=cleanup&resource=ledger&node=node1",
          "verb=cleanupAll",
          "verb=standby&node=node2&author=bob",
          "verb=endStandby&node=node2&everybody=true",
          "verb=resourceMaintenance&resource=ledger",
          "verb=endResourceMaintenance&resource=ledger",
          "verb=nodeMaintenance&node=node2",
          "verb=endNodeMaintenance&node=node2",
          "verb=clusterMaintenance",
          "verb=endClusterMaintenance",
          "verb=grantTicket&ticket=site",
          "verb=standbyTicket&ticket=site",
          "verb=revokeTicket&ticket=site&forced=true",
          "verb=setProperty&name=batch-limit&value=40",
          "verb=unsetProperty&name=batch-limit",
          "verb=standby&node=unknown",
          "verb=standby&node=node2&colour=red");

  private static final List<String> CHANGES_OF_JOBS_AND_CLONES =
      List.of(
          "verb=trigger&resource=report",
          "verb=resetCheckpoints&resource=report",
          "verb=disable&resource=report",
          "verb=resetCheckpoints&resource=report&author=ann",
          "verb=restart&resource=tenant:1",
          "verb=switchover&resource=store");

  private static final List<String> RUNS =
      List.of(
          "verb=runJob&resource=dunning&due=2020-01-01T00:00:00Z",
          "verb=runJob&resource=dunning&open=true",
          "verb=runJob&resource=dunning");

  private AdminRequests() {}

  /** Sends them to a cluster whose two nodes have the ledger and the search, and one the till. */
  static void send(HttpAnswers answers, HaNode node2) throws IOException, InterruptedException {
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() ->
            node2.locate("ledger").isPresent()
                && node2.locate("search").isPresent()
                && node2.status().resources().size() == 3);
    // The ledger may have started on node2 while node1 was joining again.
    node2.admin().move("ledger", "node1").applyAndWait(Duration.ofSeconds(30));
    for (String query : PREVIEWS) {
      answers.ask("GET", ENDPOINT + "?" + query);
    }
    post(answers, CHANGES);
  }

  /** Sends those that need the job report, the shards tenant and two replicas of the store. */
  static void sendForJobsAndClones(HttpAnswers answers) throws IOException, InterruptedException {
    post(answers, CHANGES_OF_JOBS_AND_CLONES);
  }

  /** Sends those that need the job dunning with an open due time. */
  static void sendForOpenDueTimes(HttpAnswers answers) throws IOException, InterruptedException {
    post(answers, RUNS);
  }

  private static void post(HttpAnswers answers, List<String> queries)
      throws IOException, InterruptedException {
    for (String query : queries) {
      Map<String, String> body =
          new HashMap<>(Splitter.on('&').withKeyValueSeparator('=').split(query));
      body.put("wait", "30s");
      String route = "POST " + ENDPOINT + " " + query;
      JsonNode changed = answers.ask(route, "POST", ENDPOINT, body).path("changed");
      if (changed.isBoolean()) {
        answers.lines().add(route + ": .changed is " + changed);
      }
    }
  }
}
