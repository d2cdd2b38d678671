package io.pacekeeper.cli.advice;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Preconditions;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** Follows the advice for a service that fails on node1, where it must run beside a primary. */
class SwitchoverAdviceTest extends AdviceFixture {
  private Resource.Builder db() {
    return service("db").promotable(clone -> {}).prefers("node1", 100, Role.PROMOTED);
  }

  private static Resource.Builder besidePrimary(Resource.Builder service) {
    return service.colocate("db", Score.INFINITY, Role.STARTED, Role.PROMOTED).afterPromotion("db");
  }

  private Resource.Builder ledger(String node) {
    return Resource.whileOpen(
        "ledger",
        activation -> {
          Preconditions.checkState(!failing.contains("start on " + node), "no disk");
          return () -> {};
        },
        open -> !failing.contains("monitor on " + node));
  }

  private void start(String failure, Function<String, List<Resource.Builder>> services) {
    start(services);
    letTheLedgerFail(failure);
  }

  /** Starts the two nodes and a third. */
  private void start(Function<String, List<Resource.Builder>> services) {
    Iterator<String> names = List.of("node1", "node2", "node3").iterator();
    cluster.start(node -> services.apply(names.next()).forEach(one -> node.resource(one.build())));
    cluster.addNode(
        node -> services.apply(names.next()).forEach(one -> node.resource(one.build())));
    assertThat(cluster.awaitPrimary("db")).isEqualTo("node1");
    cluster.awaitActive("ledger");
  }

  private void letTheLedgerFail(String failure) {
    failing.add(failure);
    if (failure.startsWith("start")) {
      cluster.failMonitor("ledger");
    }
    cluster.advance(ofMinutes(2));
    assertThat(cluster.awaitPrimary("db")).as("the primary stays").isEqualTo("node1");
  }

  private void followTo(String node, String text) {
    assertThat(text).contains("if the cause is only on node1");
    follow("pk resource move", text);

    assertThat(cluster.awaitPrimary("db")).isEqualTo(node);
    assertThat(cluster.activeOn("ledger")).containsExactly(node);
    cluster.advance(ofMinutes(6));
    assertThat(cluster.activeOn("ledger")).as("after its failures expired").containsExactly(node);
  }

  private void assertAdvisedForAMinute(String node) {
    for (int second = 0; second < 60; second += 3) {
      assertThat(cluster.node("node1").status().diagnosis().orElseThrow().remedy())
          .endsWith("run pk resource move db " + node + " --promoted");
      cluster.advance(ofSeconds(3));
    }
  }

  @Test
  void theWarningNamesTheSwitchover() {
    start("start on node1", node -> List.of(db(), besidePrimary(ledger(node))));

    followTo("node2", String.join("\n", cluster.node("node1").status().warnings()));
  }

  @Test
  void theDiagnosisNamesItDuringEachAttemptAndEachPause() {
    start("monitor on node1", node -> List.of(db(), besidePrimary(ledger(node))));

    assertAdvisedForAMinute("node2");
    followTo("node2", status());
  }

  @Test
  void aServiceThatIsNotRetriedGetsTheSameAdvice() {
    start(
        "monitor on node1",
        node -> List.of(db(), besidePrimary(ledger(node)).migrationThreshold(1)));

    followTo("node2", status());
    done("resource cleanup ledger");
  }

  @Test
  void thePrimaryStaysWhateverTheScoresAreAndTheBestReplicaIsAdvised() {
    start(node -> List.of(db(), besidePrimary(ledger(node))));
    Map.of("node1", 300, "node2", 100, "node3", 200)
        .forEach((node, score) ->
            cluster.node(node).activation("db").orElseThrow().promotionScore(score));
    letTheLedgerFail("monitor on node1");

    assertAdvisedForAMinute("node3");
    followTo("node3", status());
  }

  @Test
  void aReplicaThatIsBehindIsPassedOver() {
    start("start on node1", node -> List.of(db(), besidePrimary(ledger(node))));
    Activation behind = cluster.node("node2").activation("db").orElseThrow();
    behind.promotionScore(-1);
    settle();

    followTo("node3", status());
  }

  @Test
  void aReplicaBesideWhichTheServiceMustNotRunIsPassedOver() {
    start("start on node1", node -> List.of(db(), besidePrimary(ledger(node)).avoids("node2")));

    followTo("node3", status());
  }

  @Test
  void theServiceMayFollowAGroupOfPrimariesThroughAnotherService() {
    start(
        "start on node1",
        node ->
            List.of(
                service("proxy").promotable(clone -> {}).group("data", 0),
                db().group("data", 1),
                besidePrimary(service("address")),
                ledger(node).colocate("address", Score.INFINITY)));

    followTo("node2", status());
  }

  @Test
  void thePrimaryMayItselfFollowAnAddress() {
    start(
        "start on node1",
        node ->
            List.of(
                service("address"),
                db().colocate("address", Score.INFINITY, Role.PROMOTED, Role.STARTED),
                besidePrimary(ledger(node))));

    followTo("node2", status());
  }

  @Test
  void whatTheServiceAlsoNeedsStaysSoThatTheServiceReturnsByItself() {
    start(
        "monitor on node1",
        node ->
            List.of(
                db(),
                service("address").prefers("node1", 10),
                besidePrimary(ledger(node)).colocate("address", Score.INFINITY)));
    assertThat(cluster.activeOn("address")).containsExactly("node1");

    failing.clear();
    cluster.advance(ofSeconds(400));

    assertThat(cluster.activeOn("ledger")).containsExactly("node1");
  }

  @Test
  void theServiceMayBePromotableItself() {
    start(node ->
        List.of(
            db(),
            service("ledger")
                .promotable(clone -> {})
                .monitor(ofSeconds(2), ofSeconds(5), OnFail.RESTART, Role.PROMOTED)
                .migrationThreshold(1)
                .colocate("db", Score.INFINITY, Role.PROMOTED, Role.PROMOTED)));
    cluster.failMonitor("ledger", cluster.awaitPrimary("ledger"));
    cluster.advance(ofMinutes(1));

    follow("pk resource move", status());

    assertThat(cluster.awaitPrimary("ledger")).isEqualTo("node2");
    done("resource cleanup ledger");
  }

  @Test
  void withoutAReplicaThatCanTakeOverNoSwitchoverIsAdvised() {
    start(
        "start on node1",
        node -> List.of(db(), besidePrimary(ledger(node)).avoids("node2").avoids("node3")));

    assertThat(status())
        .contains("could not be started: the next attempt")
        .doesNotContain("--promoted");

    failing.clear();
    done("resource cleanup ledger");
    cluster.advance(ofSeconds(70));
  }
}
