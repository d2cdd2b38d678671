package io.pacekeeper.core.controller.engine;

import static io.pacekeeper.core.controller.engine.Deployments.release;
import static io.pacekeeper.core.controller.engine.Deployments.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.engine.Deployments.Release;
import io.pacekeeper.core.document.DocumentKey;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The health is failed only if somebody has to act. */
@Tag("slow")
class HandoverHealthTest {
  private static final ResourceDefinition LEDGER =
      service("ledger", it -> it.startTimeout(Duration.ofMinutes(2)));
  private static final ResourceDefinition MAIL = service("mail", it -> it.after("ledger"));
  private static final ResourceDefinition FAX = service("fax");
  private static final ResourceDefinition SHARDS = service("orders", it -> it.shards(12));

  private final Deployments shop = new Deployments();
  private final TinyCluster cluster = shop.cluster;

  static Stream<Arguments> releases() {
    Release group =
        release(
            service("web", it -> it.group("front", 1)),
            service("proxy", it -> it.group("front", 2)));
    Release clones =
        release(
            service("cache", it -> it.cloned(clone -> clone.max(1))),
            service("cart", it -> it.after("cache")));
    Release replicas = release(service("db", it -> it.promotable(clone -> clone.max(2))));
    return Stream.of(
        Arguments.of("an order", release(LEDGER, MAIL), release(LEDGER, MAIL)),
        Arguments.of("a group", group, group),
        Arguments.of("a clone", clones, clones),
        Arguments.of("a primary", replicas, replicas),
        Arguments.of("shards", release(SHARDS), new Release("shop", 2, SHARDS)),
        Arguments.of(
            "more shards",
            release(SHARDS),
            new Release("shop", 2, service("orders", it -> it.shards(16, 12)))),
        Arguments.of("a new service", release(LEDGER), release(LEDGER, FAX)),
        Arguments.of("removed services", release(LEDGER, FAX, SHARDS), release(LEDGER)),
        Arguments.of(
            "a version that removes one", release(LEDGER, FAX), new Release("shop", 2, LEDGER)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("releases")
  void noWriteOfAFirstStartOrARolloutMakesItFailed(String what, Release old, Release next) {
    cluster.afterCommit =
        () ->
            assertThat(shop.status().health())
                .as(() -> shop.status().toText())
                .isNotEqualTo(Health.FAILED);

    shop.start(old, "old1", "old2");
    for (int i = 1; i <= 2; i++) {
      shop.pass(70);
      shop.start(next, "new" + i);
      shop.pass(40);
      shop.leave("old" + i);
    }
    shop.pass(40);
    shop.roll(next, "new1", "new2");
    shop.pass(40);

    assertThat(shop.status().problems()).isEmpty();
  }

  @Test
  void whatWaitsForASlowStartIsOnItsWayUntilThatTimesOut() {
    startOnAWithStandbyB();
    cluster.node("b").holdsOperations = true;
    shop.leave("a");

    shop.pass(110);
    expect(Health.DEGRADED, "ledger, mail are being started or stopped");
    shop.pass(10);
    TinyCluster.Node slow = cluster.node("b");
    slow.tell(new Input.OperationReturned(slow.held.get(0).id(), "interrupted"));
    shop.pass(1);
    expect(Health.FAILED, "ledger");
  }

  @Test
  void aHandoverToANodeThatCannotStartTheServiceHasFailed() {
    startOnAWithStandbyB();
    cluster.node("b").service = call -> call.operation() == Operation.START ? "no database" : null;
    shop.leave("a");

    cluster.afterCommit = () -> expect(Health.FAILED, "ledger");
    shop.pass(60);
    expect(Health.FAILED, "ledger, mail are not active");
  }

  @Test
  void aCrashIsNoHandover() {
    startOnAWithStandbyB();
    shop.crash("a");

    expect(Health.FAILED, "there is no DC");
  }

  @Test
  void anElectionThatDoesNotEndHasFailed() {
    TinyCluster.Node node = cluster.add("a", LEDGER);
    node.fate =
        write -> TinyStore.keys(write).contains(DocumentKey.TERM) ? Fate.REFUSED : Fate.DONE;
    node.connect();
    Instant joined = cluster.now().wall();

    shop.pass(29);
    expect(Health.DEGRADED, "a DC is being elected");
    assertThat(shop.view().nextWarning()).isEqualTo(joined.plusSeconds(30));
    shop.pass(2);
    expect(Health.FAILED, "dc/term is missing");
  }

  @Test
  void aStartThatTheDcDoesNotOrderHasFailed() {
    cluster.startupDelay = Duration.ofHours(1);
    shop.start(release(LEDGER), "a");

    expect(Health.DEGRADED, "ledger is being started");
    shop.pass(35);
    expect(Health.FAILED, "ledger is not active");
  }

  @ParameterizedTest(name = "halfway: {0}")
  @ValueSource(booleans = {false, true})
  void anUndoneRolloutIsDegradedAndNamesTheCommandThatEndsIt(boolean halfway) {
    shop.start(release(LEDGER), "a", "b");
    shop.pass(180);
    shop.start(release(LEDGER, FAX, SHARDS), "canary");
    shop.pass(30);
    if (halfway) {
      shop.leave("b");
      shop.pass(120);
      shop.start(release(LEDGER), "c");
      shop.pass(30);
    }
    shop.leave("canary");
    shop.pass(1200);

    expect(Health.DEGRADED, "fax, orders are not active");
    assertThat(shop.status().diagnosis().orElseThrow().remedy())
        .isEqualTo(
            "Start canary again or, if it is gone for good, run pk cluster node delete canary");
    shop.delete("canary");
    assertThat(shop.status().problems()).isEmpty();
  }

  @Test
  void oneCommandLineDeletesAllNodesThatHaveLeftWithAService() {
    shop.start(release(LEDGER), "a");
    shop.pass(180);
    shop.start(release(LEDGER, FAX), "x", "y");
    shop.pass(30);
    shop.leave("x");
    shop.leave("y");

    assertThat(shop.status().diagnosis().orElseThrow().remedy())
        .endsWith("run pk cluster node delete x && pk cluster node delete y");
  }

  @Test
  void whatHasLeftWithItsNodesDoesNotHideAnOutage() {
    shop.start(release(LEDGER), "a");
    shop.start(release(FAX), "canary");
    shop.start(release(MAIL), "worker");
    shop.leave("canary");
    shop.crash("worker");
    shop.pass(40);

    expect(Health.FAILED, "mail is not active");
    assertThat(shop.status().diagnosis().orElseThrow().cause()).startsWith("mail is not active");
  }

  @Test
  void aClusterThatAllNodesHaveLeftHasFailed() {
    shop.start(release(LEDGER), "a");
    shop.leave("a");

    expect(Health.FAILED, "there is no DC");
  }

  private void startOnAWithStandbyB() {
    shop.start(release(LEDGER, MAIL), "a");
    shop.start(release(LEDGER, MAIL), "b");
  }

  private void expect(Health health, String worst) {
    ClusterStatus status = shop.status();
    assertThat(status.health()).as(status::toText).isEqualTo(health);
    assertThat(status.problems().get(0)).startsWith(worst);
  }
}
