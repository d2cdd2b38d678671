package io.pacekeeper.core.controller.engine;

import static io.pacekeeper.core.controller.engine.Deployments.release;
import static io.pacekeeper.core.controller.engine.Deployments.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.engine.Deployments.Release;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What ran before a node was lost, or before a canary came, runs again or is named. */
@Tag("slow")
class ReturningReleasesTest {
  private static final ResourceDefinition POOL = service("pool", it -> it.group("g", 1));
  private static final ResourceDefinition JOB = service("job", it -> it.group("g", 2));
  private static final ResourceDefinition API = service("api", it -> it.after("db"));
  private static final ResourceDefinition DISK = service("disk", it -> it.group("db", 1));

  private final Deployments shop = new Deployments();

  private void loseTheOnlyNodeWithAMember() {
    shop.start(release(POOL, JOB), "worker");
    shop.start(release(POOL), "web");
    shop.crash("worker");
    shop.pass(120);
    assertThat(shop.active()).containsExactly("pool");
  }

  @Test
  void aMemberReturnsToItsGroupWithItsOnlyNode() {
    loseTheOnlyNodeWithAMember();

    shop.start(release(POOL, JOB), "worker");

    assertThat(shop.inForce()).containsExactly(JOB, POOL);
    assertThat(shop.active()).containsExactly("job", "pool");
  }

  @Test
  void anOldNodeThatReturnsDoesNotBringBackWhatOthersWouldNeed() {
    shop.start(release(POOL, JOB), "n1", "n2");
    shop.crash("n2");
    shop.roll(release(JOB), "n1");
    shop.pass(60);

    shop.start(release(POOL, JOB), "n2");

    assertThat(shop.cluster.node("n1").active).containsKey("job");
    assertThat(shop.status().problems()).anyMatch(it -> it.startsWith("pool is not active"));
  }

  @Test
  void aMemberStaysWantedIfItsOnlyNodeReturnsWithAReleaseThatHasToWait() {
    loseTheOnlyNodeWithAMember();

    shop.start(release(service("pool", it -> it.group("g", 1).priority(5)), JOB), "worker");

    assertThat(shop.status().problems()).anyMatch(it -> it.startsWith("job is not active"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aCanaryThatComesAndGoesDoesNotHideTheLossOfTheOnlyWorker(boolean crashes) {
    shop.start(release(service("cache")), "web1", "web2");
    shop.start(release(service("billing")), "worker");
    if (crashes) {
      shop.crash("worker");
    } else {
      shop.leave("worker");
    }
    shop.pass(60);

    shop.start(new Release("shop", 2, service("cache")), "canary");
    shop.pass(60);
    assertThat(shop.status().warnings()).anyMatch(it -> it.contains("node delete worker"));
    shop.leave("canary");
    shop.pass(60);

    assertThat(shop.known()).containsExactly("web1", "web2", "worker");
    assertThat(shop.status().problems()).anyMatch(it -> it.startsWith("billing is not active"));
  }

  @Test
  void theWorkerIsForgottenOnceAllNodesHaveTheVersionWithoutItsService() {
    Release next = new Release("shop", 2, service("cache"));
    shop.start(release(service("cache")), "web");
    shop.start(release(service("billing")), "worker");
    shop.leave("worker");

    shop.roll(next, "web");
    shop.pass(35);

    assertThat(shop.status().problems()).isEmpty();
  }

  @Test
  void theLastNodeWithAServiceIsNamedAlthoughItsVersionIsOlder() {
    shop.start(new Release("ops", 1), "ops");
    shop.start(release(service("billing")), "old");
    shop.start(new Release("shop", 2, service("billing")), "new");
    shop.crash("new");
    shop.crash("old");
    shop.pass(45);

    shop.delete("new");

    assertThat(shop.status().warnings()).anyMatch(it -> it.contains("node delete old"));
  }

  @Test
  void theServiceOfALostCanaryDoesNotHideAGroupOfItsName() {
    shop.start(release(DISK, API), "n1");
    shop.start(new Release("shop", 2, service("db"), API), "canary");

    shop.crash("canary");
    shop.pass(45);

    assertThat(shop.active()).containsExactly("api", "disk");
  }

  @Test
  void withoutAVersionAGroupBecomesAServiceWithTheLastNodeAndBack() {
    shop.start(release(DISK, API), "n1", "n2");

    shop.roll(release(service("db"), API), "n1");
    assertThat(shop.active()).containsExactly("api", "disk");
    shop.roll(release(service("db"), API), "n2");
    shop.roll(release(DISK, API), "n1");
    assertThat(shop.active()).containsExactly("api", "db");
    shop.roll(release(DISK, API), "n2");
    shop.pass(31);
    assertThat(shop.active()).containsExactly("api", "disk");
  }

  @Test
  void afterACanaryTheOlderOfTwoNumbersIsInForceAgain() {
    shop.start(release(shards(2)), "n2");
    shop.start(release(shards(3)), "n1");
    shop.start(new Release("shop", 2, shards(4)), "canary");

    shop.leave("canary");
    shop.pass(35);

    assertThat(shop.active()).containsExactly("shard:0", "shard:1");
  }

  private static ResourceDefinition shards(int max) {
    return service("shard", it -> it.cloned(c -> c.globallyUnique(true).max(max).nodeMax(max)));
  }
}
