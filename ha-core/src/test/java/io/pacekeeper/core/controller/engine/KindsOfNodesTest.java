package io.pacekeeper.core.controller.engine;

import static io.pacekeeper.core.controller.engine.Deployments.release;
import static io.pacekeeper.core.controller.engine.Deployments.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.core.controller.engine.Deployments.Release;
import io.pacekeeper.core.document.DocumentKey;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** While the only worker of an application is down, new web nodes do not take its place. */
@Tag("slow")
class KindsOfNodesTest {
  private static final Release WEB = release(service("cache"));
  private static final Release WORKER = release(service("billing"), service("legacy"));
  private static final Release SHARING = release(service("cache"), service("billing"));

  private final Deployments shop = new Deployments();

  private void loseTheWorker(boolean crashes) {
    shop.start(WEB, "web1", "web2");
    shop.start(WORKER, "worker");
    if (crashes) {
      shop.crash("worker");
    } else {
      shop.leave("worker");
    }
    shop.pass(crashes ? 20 : 310);
  }

  private void assertThatTheWorkerIsMissed() {
    assertThat(shop.known()).contains("worker");
    assertThat(shop.inForce()).contains(service("billing"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theWorkerIsMissedAfterAllWebNodesWereRestartedWithNewNames(boolean crashes) {
    loseTheWorker(crashes);
    for (int i = 1; i <= 2; i++) {
      shop.leave("web" + i);
      shop.pass(35);
      shop.start(WEB, "web" + (i + 2));
    }
    shop.start(WEB, "web5");

    assertThatTheWorkerIsMissed();
  }

  @Test
  void theWorkerIsMissedAfterSoManyRestartsThatFormerLeasesAreDeleted() {
    loseTheWorker(true);
    for (int i = 1; i <= 38; i++) {
      shop.start(WEB, "web" + (i + 2));
      shop.leave("web" + i);
    }
    shop.pass(21);
    shop.start(WEB, "web41");

    assertThat(shop.cluster.store).doesNotContainKey(DocumentKey.lease("web3"));
    assertThatTheWorkerIsMissed();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theWorkerIsMissedIfTheReleaseOfTheWebNodesAddsAService(boolean crashes) {
    loseTheWorker(crashes);
    shop.start(release(service("cache"), service("mail")), "web3");

    assertThatTheWorkerIsMissed();
  }

  @Test
  void aWorkerThatLeavesWhileASharedDefinitionDiffersIsMissedUntilItIsDeleted() {
    shop.start(WEB, "web1", "web2");
    shop.start(SHARING, "worker");
    shop.roll(release(service("cache", it -> it.stickiness(7))), "web1", "web2");

    shop.leave("worker");
    shop.pass(35);
    assertThatTheWorkerIsMissed();
    assertThat(shop.status().health()).isEqualTo(Health.DEGRADED);
    assertThat(shop.status().warnings()).anyMatch(it -> it.contains("node delete worker"));

    shop.delete("worker");
    assertThat(shop.status().problems()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theWorkerIsMissedIfAllWebNodesAreRolledOutJustAsItLeaves(boolean surge) {
    shop.start(WORKER, "worker");
    shop.pass(70);
    shop.start(WEB, "web1", "web2");
    shop.pass(910);

    shop.leave("worker");
    for (int i = 1; i <= 2; i++) {
      if (surge) {
        shop.start(WEB, "new" + i);
        shop.leave("web" + i);
      } else {
        shop.leave("web" + i);
        shop.start(WEB, "new" + i);
      }
    }
    shop.pass(35);

    assertThatTheWorkerIsMissed();
  }

  @Test
  void theWorkerIsMissedIfAWebNodeIsAddedToThoseThatWereStartedWithIt() {
    shop.start(WORKER, "worker");
    shop.start(WEB, "web1");
    shop.leave("worker");
    shop.start(WEB, "web2");

    assertThatTheWorkerIsMissed();
  }

  @Test
  void theWorkerIsMissedIfAllWebNodesWereStoppedWithItAndReturnOneByOne() {
    shop.start(WEB, "web1", "web2");
    shop.start(WORKER, "worker");
    List.of("web1", "web2", "worker").forEach(shop::leave);

    shop.start(WEB, "web3");
    shop.pass(20);
    shop.start(WEB, "web4");
    shop.pass(35);

    assertThatTheWorkerIsMissed();
  }

  @ParameterizedTest
  @ValueSource(strings = {"worker", "worker2"})
  void aWorkerThatIsAheadOfThemByAVersionIsNoCanary(String name) {
    shop.start(WEB, "web1", "web2");
    shop.start(WORKER, "worker");
    shop.leave("worker");
    shop.start(new Release("shop", 2, WORKER.resources()), name);

    shop.leave(name);
    shop.pass(35);

    assertThat(shop.known()).contains(name);
    assertThat(shop.inForce()).contains(service("billing"));
  }

  @Test
  void aCrashedWorkerKeepsTheServiceThatTheNextOneLacksUntilItIsDeleted() {
    loseTheWorker(true);
    shop.start(release(service("billing")), "worker2");
    assertThat(shop.inForce()).contains(service("legacy"));
    assertThat(shop.status().warnings()).anyMatch(it -> it.endsWith("node delete worker"));

    shop.delete("worker");
    assertThat(shop.inForce()).containsExactly(service("billing"), service("cache"));
  }

  @Test
  void theWorkerIsMissedIfTheWebNodesCameLaterAndShareAServiceWithIt() {
    shop.start(SHARING, "worker");
    shop.pass(70);
    shop.start(WEB, "web1", "web2");
    shop.pass(910);

    shop.leave("worker");
    shop.pass(35);

    assertThatTheWorkerIsMissed();
  }

  @ParameterizedTest
  @CsvSource({"3, 0", "3, 1000", "2, 600"})
  void theWorkerIsMissedIfWebNodesWereRolledOutAndThenScaledUp(long version, int secondsBefore) {
    Release next = new Release("shop", version, WEB.resources());
    shop.start(WEB, "web1");
    shop.start(new Release("shop", 3, SHARING.resources()), "worker");
    shop.pass(70);
    shop.start(next, "web2");
    shop.leave("web1");
    shop.pass(910);
    shop.start(next, "web3");
    shop.pass(secondsBefore);

    shop.leave("worker");
    shop.pass(35);

    assertThatTheWorkerIsMissed();
  }

  @Test
  void theWorkerIsMissedIfTheOnlyWebNodeHasStoodBesideItForLong() {
    shop.start(SHARING, "worker");
    shop.pass(70);
    shop.start(WEB, "web1");
    shop.pass(910);

    shop.leave("worker");
    shop.pass(35);

    assertThatTheWorkerIsMissed();
  }

  @Test
  void theWorkersAreMissedIfAsManyWebNodesHaveStoodBesideThemForADay() {
    shop.start(SHARING, "other", "worker");
    shop.pass(70);
    shop.start(WEB, "web1", "web2");
    shop.cluster.start = shop.cluster.start.plus(Duration.ofHours(25));

    List.of("other", "worker").forEach(shop::leave);
    shop.pass(35);

    assertThatTheWorkerIsMissed();
  }
}
