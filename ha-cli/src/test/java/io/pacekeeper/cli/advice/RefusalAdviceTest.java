package io.pacekeeper.cli.advice;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.LossPolicy;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.TargetRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows what a command advises when it refuses, or cannot do all that was asked. */
class RefusalAdviceTest extends AdviceFixture {
  @Test
  void aDisabledServiceIsEnabledBeforeItMoves() {
    start(service("ledger"));
    done("resource disable ledger");

    follow("pk resource enable", said("resource move ledger node2"));
    assertThat(done("resource move ledger node2")).contains("on node2");
  }

  @Test
  void aTargetRoleThatKeepsAServiceStoppedIsChanged() {
    start(service("ledger").targetRole(TargetRole.STOPPED));

    follow("pk resource meta", said("resource enable ledger"));
    assertThat(cluster.activeOn("ledger")).hasSize(1);
  }

  @Test
  void aPropertyThatKeepsUpTheMaintenanceIsUnset() {
    start(service("ledger"));
    assertThat(follow("pk property list", done("property list"))).contains("maintenance-mode");
    done("property set maintenance-mode=true");

    follow("pk property unset", said("maintenance off"));
    assertThat(status()).doesNotContain("is in maintenance");
  }

  @Test
  void aCloneIsBannedInsteadOfMovedAndALongerBanIsCleared() {
    start(service("cache").cloned(clone -> {}));

    follow("pk resource ban", said("resource move cache"), "node1");
    assertThat(cluster.activeOn("cache")).containsExactly("node2");
    follow("pk resource clear cache", said("resource ban cache node1 --for 1h"));
    assertThat(cluster.activeOn("cache")).hasSize(2);
  }

  @Test
  void aPrimaryIsSwitchedOverInsteadOfMoved() {
    start(service("db").promotable(clone -> {}).prefers("node1", 10, Role.PROMOTED));

    assertThat(follow("pk resource move", said("resource move db"))).contains("promoted on node2");
  }

  @Test
  void shardsAreBalancedInsteadOfMoved() {
    start(service("orders").shards(14));

    follow("pk rebalance", said("resource move orders"));
    assertThat(status()).contains("7 on node1, 7 on node2");
  }

  @Test
  void aServiceIsRestartedInsteadOfStartedByHand() {
    start(service("ledger").avoids("node2"));
    Activation before = cluster.node("node1").activation("ledger").orElseThrow();

    follow("pk resource restart", said("resource debug start ledger"));
    assertThat(cluster.node("node1").activation("ledger").orElseThrow().fencingToken())
        .isGreaterThan(before.fencingToken());
  }

  @Test
  void aRefusedRestartLeadsToWhatTheServiceNeeds() {
    start(
        service("init"), service("ledger").after("init", OrderKind.MANDATORY, false, Role.STARTED));
    done("resource disable init");

    assertThat(follow("pk constraint list", said("resource restart ledger"))).contains("init");
  }

  @Test
  void aServiceWithCodeIsDisabledInsteadOfForgotten() {
    start(service("ledger"));

    follow("pk resource disable", said("resource forget ledger"));
    assertThat(cluster.activeOn("ledger")).isEmpty();
  }

  @Test
  void monitorsArePausedByMaintenance() {
    start(service("ledger").monitor(Duration.ofSeconds(5), Duration.ofSeconds(5)));

    follow(
        "pk resource maintenance",
        said("resource update ledger op monitor enabled=false"),
        "ledger");
    assertThat(status()).contains("maintenance by");
  }

  @Test
  void aTicketGoesIntoStandbyBeforeItIsRevokedSoThatNobodyIsFenced() {
    start(service("ledger").ticket("site", LossPolicy.FENCE));
    done("ticket grant site --force");

    follow("pk ticket standby", said("ticket revoke site"));
    done("ticket revoke site");
    assertThat(status()).contains("needs the ticket site").doesNotContain("Fencing History");
  }

  @Test
  void anOutdatedFileIsComparedAndReplaced(@TempDir Path folder) throws IOException {
    start(service("ledger"));
    Path file = folder.resolve("config.json");
    Files.writeString(file, done("config show"));
    done("property set batch-limit=7");
    String refusal = virtual.pk("config", "apply", file.toString()).err();

    assertThat(follow("pk config diff", refusal, file.toString())).contains("batch-limit");
    Files.writeString(file, follow("pk config show", refusal));
    assertThat(virtual.pk("config", "apply", file.toString()).err()).isEmpty();
    assertThat(done("property list")).contains("batch-limit");
  }

  @Test
  void aLocationWithMoreOptionsTakesTheLongForm() {
    start(service("ledger"));
    String refusal = said("constraint location ledger avoids node1 resource-discovery=never");

    follow(
        "pk constraint location add",
        refusal,
        "away",
        "ledger",
        "node1",
        "-INFINITY",
        "resource-discovery=never");
    assertThat(cluster.activeOn("ledger")).containsExactly("node2");
  }

  @Test
  void anAttributeThatAColocationNeedsIsSet() {
    start(service("ledger"), service("mail"), service("fax"));
    String warning = done("constraint colocation add mail with ledger node-attribute=zone");

    follow("pk node attribute", warning, "node1", "zone=east");
    assertThat(done("constraint colocation add fax with ledger node-attribute=zone"))
        .doesNotContain("Warning");
  }
}
