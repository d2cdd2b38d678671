package io.pacekeeper.cli.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.LossPolicy;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.Job;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows what the status, an explanation or an alert advises for services and nodes. */
class StatusAdviceTest extends AdviceFixture {
  private void loseLedgerAfter(String command) {
    start(service("ledger"));
    done(command);
    done("resource debug stop ledger");
    assertThat(status()).contains("Health: failed");
  }

  @Test
  void theMaintenanceOfTheClusterIsEnded() {
    loseLedgerAfter("maintenance on");
    follow("pk maintenance off", status());
  }

  @Test
  void aMaintenanceByPropertyIsEnded() {
    loseLedgerAfter("property set maintenance-mode=true");
    follow("pk property set", status());
  }

  @Test
  void theMaintenanceOfAServiceIsEnded() {
    loseLedgerAfter("resource maintenance ledger");
    follow("pk resource unmaintenance", status());
  }

  @Test
  void theMaintenanceOfNodesIsEnded() {
    loseLedgerAfter("node maintenance --all");
    follow("pk node unmaintenance", status());
  }

  @Test
  void aServiceIsManagedAgain() {
    loseLedgerAfter("resource unmanage ledger");
    follow("pk resource manage", status());
  }

  @Test
  void aServiceThatItsCodeDeclaresAsUnmanagedBecomesManaged() {
    start(service("ledger").managed(false));
    follow("pk resource manage", status());
  }

  @Test
  void numberedInstancesGetRoom() {
    start(service("cart").cloned(clone -> clone.globallyUnique(true).max(4).nodeMax(1)));
    follow("pk resource meta", status());
  }

  @Test
  void theAlertsLeadToTheBanThatKeepsAServiceDown() throws IOException {
    start(service("ledger").avoids("node2"));
    done("resource ban ledger node1");

    String status = follow("pk status", alert("PacekeeperClusterFailed", ""));
    assertThat(follow("pk resource explain", alert("PacekeeperNotExactlyOneActive", "ledger")))
        .contains("pk resource clear ledger");
    follow("pk resource clear", status);
  }

  @Test
  void aStandbyThatKeepsAServiceDownIsEnded() {
    start(service("ledger"));
    done("node standby --all");

    follow("pk node unstandby", status());
    assertThat(cluster.activeOn("ledger")).hasSize(1);
  }

  @Test
  void aRuleThatKeepsAServiceDownIsRemoved() {
    start(service("ledger"));
    done("constraint location ledger rule score=-INFINITY date gt 2020-01-01");

    follow("pk constraint remove", done("resource explain ledger"));
    assertThat(cluster.activeOn("ledger")).hasSize(1);
  }

  @Test
  void aDisabledServiceIsEnabled() {
    start(service("ledger"));
    done("resource disable ledger --owner ann --reason audit");

    String why = done("resource explain ledger");
    assertThat(why).startsWith("ann disabled ledger at ").containsOnlyOnce("pk ");
    follow("pk resource enable", why);
    assertThat(cluster.activeOn("ledger")).hasSize(1);
  }

  @Test
  void aFrozenServiceGetsItsTicket() {
    start(service("ledger").ticket("site", LossPolicy.FREEZE));
    done("ticket grant site --force");
    done("ticket revoke site --force");

    follow("pk ticket grant", done("resource explain ledger"), "--force");
    assertThat(done("resource explain ledger")).doesNotContain("frozen");
  }

  @Test
  void aFailureIsLookedUpAndCleared() throws IOException {
    start(service("ledger").monitor(Duration.ofSeconds(5), Duration.ofSeconds(5)));
    cluster.failMonitor("ledger");
    settle();

    assertThat(follow("pk history", alert("", "ledger"))).contains("monitor");
    follow("pk resource cleanup", status());
  }

  private void failThreeTimesOnNode1() {
    start(service("ledger").monitor(Duration.ofSeconds(5), Duration.ofSeconds(5)));
    for (int i = 0; i < 3; i++) {
      cluster.failMonitor("ledger", "node1");
      settle();
    }
    assertThat(cluster.awaitActive("ledger")).isEqualTo("node2");
  }

  @Test
  void theBanAfterAThirdFailureEndsWhenTheStatusSays() {
    failThreeTimesOnNode1();
    Instant end = cluster.node("node2").status().failures().get(0).at().plusSeconds(300);

    assertThat(status()).contains("; banned there until ").doesNotContain("INFINITY");
    assertThat(said("history")).contains("(banned there for five minutes)");
    assertThat(said("resource explain ledger"))
        .contains("banned until " + end.truncatedTo(ChronoUnit.SECONDS))
        .doesNotContain("failcount");
    cluster.advance(Duration.ofSeconds(290));
    assertThat(status()).contains("; banned there until ");
    cluster.advance(Duration.ofSeconds(10));
  }

  @ParameterizedTest
  @CsvSource({"status, pk resource cleanup", "resource explain ledger, pk resource cleanup"})
  void theAdviceEndsTheBanAfterAThirdFailure(String command, String advice) {
    failThreeTimesOnNode1();

    assertThat(follow(advice, said(command))).contains("of ledger (banned)");
  }

  @Test
  void aBlockedServiceIsCleanedUp() throws IOException {
    start(service("ledger").stop(Duration.ofSeconds(4), OnFail.BLOCK));
    failing.add("stop ledger");
    String refusal = said("resource move ledger");
    failing.clear();

    String alert = alert("PacekeeperResourceBlocked", "ledger");
    assertThat(Advice.advised("pk resource cleanup", refusal))
        .isEqualTo(Advice.advised("pk resource cleanup", alert));
    follow("pk resource cleanup", alert);
  }

  @Test
  void theStatusNamesTheCommandThatFreesABlockedService() {
    start(service("ledger").stop(Duration.ofSeconds(4), OnFail.BLOCK));
    failing.add("stop ledger");
    said("resource move ledger");
    failing.clear();

    assertThat(status()).contains("Correct the cause of its failure");
    follow("pk resource cleanup", status());
  }

  @Test
  void aLostNodeIsConfirmedDeadAndThenDeleted() {
    start(service("ledger").prefers("node2", 100));
    done("property set fencing=companion");
    cluster.crash("node2");
    cluster.advance(Duration.ofMinutes(1));

    assertThat(virtual.pk(Advice.advised("pk fence confirm", status())).err())
        .containsSubsequence("check that its JVM is gone", "use --force");
    follow("pk fence confirm", status(), "--force");
    assertThat(cluster.activeOn("ledger")).containsExactly("node1");
    follow("pk cluster node delete", status());
    done("property unset fencing"); // Without a device it has a warning of its own.
  }

  @Test
  void theNodeOfAnUndoneRolloutIsDeleted() {
    Resource report = Job.fixedRate("report", Duration.ofHours(1), run -> {}).build();
    Resource reminders = Job.fixedRate("reminders", Duration.ofHours(1), run -> {}).build();
    cluster.start(node -> node.resource(report));
    cluster.advance(Duration.ofMinutes(3));
    String canary = cluster.addNode(node -> node.resource(report).resource(reminders));
    cluster.awaitActive("reminders");
    cluster.node(canary).close();
    cluster.advance(Duration.ofMinutes(20));

    assertThat(status()).contains("Health: degraded (reminders is not active");
    follow("pk cluster node delete", status());
  }

  @Test
  void aServiceWithoutCodeIsForgotten() {
    start(service("ledger"));
    String worker = cluster.addNode(node -> node.resource(service("fax").build()));
    settle();
    cluster.crash(worker);
    cluster.advance(Duration.ofMinutes(1));

    follow("pk resource forget", done("resource explain fax"));
    follow("pk cluster node delete", status());
    cluster.advance(Duration.ofMinutes(1));
  }

  @Test
  void theInstancesThatTheStatusLeavesOutAreListed() {
    start(service("cart").cloned(clone -> clone.globallyUnique(true).max(20).nodeMax(1)));

    assertThat(follow("pk resource status", status())).contains("cart:19");
    follow("pk resource meta", status());
  }
}
