package io.pacekeeper.core.controller.engine;

import static io.pacekeeper.core.controller.engine.Deployments.release;
import static io.pacekeeper.core.controller.engine.Deployments.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.GroupSettings;
import io.pacekeeper.core.controller.engine.Deployments.Release;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A release waits for a stop only with the services that are tied to it, and says so. */
class AwaitedStopsTest {
  private static final ResourceDefinition POOL = service("pool", it -> it.group("g", 1));
  private static final ResourceDefinition API = service("api", it -> it.group("g", 2));

  private final Deployments shop = new Deployments();

  private static ResourceDefinition shards(String id, int max) {
    return service(id, it -> it.cloned(c -> c.globallyUnique(true).max(max)));
  }

  private void maintenance(String name, boolean on) {
    shop.configure(it ->
        GroupSettings.of(it).withOverrides(List.of(name), Map.of("maintenance", on ? "true" : "")));
    shop.pass(2);
  }

  @Test
  void aServiceInMaintenanceDoesNotHoldUpTheNewKindOfAnother() {
    shop.start(release(service("job"), service("mail")), "n1");
    maintenance("job", true);

    shop.start(new Release("shop", 2, shards("job", 1), shards("mail", 1)), "n2");
    assertThat(shop.active()).containsExactly("job", "mail:0");

    maintenance("job", false);
    assertThat(shop.active()).containsExactly("job:0", "mail:0");
  }

  @Test
  void aRemovedMemberIsLeftAloneWhileItsGroupIsInMaintenance() {
    shop.start(release(POOL, API), "n1");
    maintenance("g", true);

    shop.start(new Release("shop", 2, API), "n2");
    assertThat(shop.active()).containsExactly("api", "pool");
    assertThat(shop.status().warnings())
        .anyMatch(it -> it.contains("pool, and waits for the stop"));

    maintenance("g", false);
    assertThat(shop.active()).containsExactly("api");
  }

  @Test
  void aRemovedMemberThatCannotStopOnOneNodeHoldsUpNoOther() {
    ResourceDefinition api = service("api", it -> it.group("g", 2).cloned(clone -> {}));
    shop.start(release(service("pool", it -> it.group("g", 1).cloned(clone -> {})), api), "n1");
    shop.cluster.node("n1").holdsOperations = true;

    shop.start(new Release("shop", 2, api), "n2");

    assertThat(shop.cluster.node("n2").active).containsOnlyKeys("api");
  }

  @Test
  void aNewServiceThatWaitsIsWantedAndExplained() {
    shop.start(release(service("job")), "n1");
    maintenance("job", true);

    shop.start(
        new Release("shop", 2, shards("job", 1), service("mail", it -> it.after("job"))), "n2");

    assertThat(shop.status().problems()).anyMatch(it -> it.startsWith("mail is not active"));
    assertThat(shop.view().explain("mail").toText())
        .contains("a change of release holds it back", "pk status")
        .doesNotContain("deploy its code on n2", "forget");
  }

  @Test
  void aNodeWithCodeOfAnotherKindIsExplainedAsSuch() {
    shop.start(release(service("job")), "n1");

    shop.start(new Release("shop", 2, shards("job", 1)), "n2");

    assertThat(shop.view().explain("job").toText())
        .contains("its code there is of another kind", "deploy the release in force on n1");
  }

  @Test
  void numbersWithoutAMaxAreAlsoWantedForTheNodesWithTheFormerKind() {
    shop.start(release(service("job")), "n1", "n2", "n3");

    shop.roll(new Release("shop", 2, shards("job", 0)), "n3");

    assertThat(shop.status().problems()).anyMatch(it -> it.startsWith("job has 1 of 3 instances"));
  }

  @Test
  void theHistorySaysWhatAReleaseHasChanged() {
    shop.start(release(API, service("fax")), "n1");

    shop.roll(
        new Release("shop", 2, service("api", it -> it.group("h", 1)), service("mail")), "n1");

    assertThat(shop.config().change().what())
        .isEqualTo(
            "application shop: version 2; adds group h, mail; changes api; drops fax, group g");
  }
}
