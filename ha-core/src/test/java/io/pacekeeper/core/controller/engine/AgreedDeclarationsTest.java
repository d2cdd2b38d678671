package io.pacekeeper.core.controller.engine;

import static io.pacekeeper.core.controller.engine.Deployments.release;
import static io.pacekeeper.core.controller.engine.Deployments.service;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.cib.DeclaredProperties;
import io.pacekeeper.core.controller.ApplicationVersion;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.engine.Deployments.Release;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.status.ClusterView;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When all nodes that the cluster knows declare the same, that is what it runs. */
@Tag("slow")
class AgreedDeclarationsTest {
  private static final ResourceDefinition LEDGER = service("ledger");
  private static final ResourceDefinition NEW_LEDGER = service("ledger", it -> it.priority(5));
  private static final ResourceDefinition LEGACY = service("legacy");
  private static final ResourceDefinition SEARCH = service("search");

  private final Deployments shop = new Deployments();

  private static ResourceDefinition shards(int count) {
    return service(
        "shard", it -> it.cloned(clone -> clone.max(count).nodeMax(count).globallyUnique(true)));
  }

  private String notice(String node) {
    return shop.cluster.read(DocumentKey.member(node), MemberDocument.class).notice();
  }

  @Test
  void aChangeWithoutAVersionTakesEffectWithTheLastNode() {
    shop.start(release(LEDGER, LEGACY), "n1", "n2");

    shop.roll(release(NEW_LEDGER, SEARCH), "n1");
    assertThat(shop.inForce()).containsExactly(LEDGER, LEGACY, SEARCH);
    assertThat(shop.active()).containsExactly("ledger", "legacy", "search");
    assertThat(notice("n1")).contains("ledger", "until all nodes declare the same");

    shop.roll(release(NEW_LEDGER, SEARCH), "n2");
    assertThat(shop.inForce()).containsExactly(NEW_LEDGER, SEARCH);
    assertThat(shop.active()).containsExactly("ledger", "search");
    assertThat(notice("n1")).isNull();
  }

  @Test
  void aHigherVersionWinsAtOnceAndARollbackWithTheLastNode() {
    Release first = release(LEDGER, LEGACY);
    Release second = new Release("shop", 2, NEW_LEDGER, SEARCH);
    shop.start(first, "n1", "n2");

    shop.roll(second, "n1");
    assertThat(shop.inForce()).containsExactly(NEW_LEDGER, SEARCH);
    assertThat(notice("n2")).contains("which does not have legacy");
    shop.roll(second, "n2");

    shop.roll(first, "n1");
    assertThat(shop.inForce()).containsExactly(NEW_LEDGER, SEARCH);
    shop.roll(first, "n2");
    assertThat(shop.inForce()).containsExactly(LEDGER, LEGACY);
    assertThat(shop.active()).containsExactly("ledger", "legacy");

    shop.roll(second, "n1");
    assertThat(shop.inForce()).containsExactly(NEW_LEDGER, SEARCH);
  }

  @Test
  void aNodeThatIsDownHoldsUpAChangeForHalfAMinuteAndKeepsItsServicesWanted() {
    shop.start(release(LEDGER, LEGACY), "n1", "n2");
    shop.crash("n2");
    shop.pass(10);

    shop.roll(release(NEW_LEDGER), "n1");
    shop.pass(20);
    assertThat(shop.inForce()).containsExactly(LEDGER, LEGACY);
    shop.pass(20);
    assertThat(shop.inForce()).containsExactly(NEW_LEDGER, LEGACY);

    shop.start(release(NEW_LEDGER), "n2");
    assertThat(shop.inForce()).containsExactly(NEW_LEDGER);
  }

  @Test
  void theServicesOfTheOlderVersionRunWhileAllNewerNodesAreDown() {
    Release canary = new Release("shop", 2, NEW_LEDGER, SEARCH);
    shop.start(release(LEDGER, LEGACY), "n1");
    shop.start(canary, "canary");
    shop.crash("canary");

    shop.pass(30);
    assertThat(shop.active()).as("it may be restarting").containsExactly("ledger");
    shop.pass(12);
    assertThat(shop.active()).containsExactly("ledger", "legacy");
    assertThat(shop.inForce()).containsExactly(LEDGER, LEGACY, SEARCH);
    assertThat(warnings())
        .contains(
            "canary is down, and no running node declares the same, so any service that only it has stays wanted: start it or, if it is gone for good, run pk cluster node delete canary");

    shop.start(canary, "canary");
    assertThat(shop.active()).containsExactly("ledger", "search");
  }

  @Test
  void theStatusNamesANodeWhoseDeclarationsAreUnknownAndNoneThatIsLikeItsPeers() {
    shop.start(release(LEDGER), "n1", "n2", "n3");
    shop.crash("n2");
    shop.crash("n3");
    shop.cluster.delete(DocumentKey.declared("n2"));
    shop.pass(10);
    assertThat(warnings())
        .singleElement()
        .asString()
        .startsWith("n2 is down, and its declarations are unknown");
  }

  @Test
  void aServiceDoesNotWaitForADependencyThatOnlyADeadCanaryHas() {
    shop.start(release(LEDGER), "n1");
    shop.start(
        new Release("shop", 2, service("ledger", it -> it.after("search")), SEARCH), "canary");
    shop.crash("canary");
    shop.pass(42);
    assertThat(shop.active()).containsExactly("ledger");
  }

  @Test
  void aServiceDoesNotWaitForAGroupThatOnlyADeadCanaryCanStart() {
    shop.start(release(LEDGER, LEGACY), "n1");
    shop.start(
        new Release(
            "shop",
            2,
            service("search", it -> it.group("g", 0)),
            service("ledger", it -> it.group("g", 1)),
            service("legacy", it -> it.after("g"))),
        "canary");
    shop.crash("canary");
    shop.pass(42);
    assertThat(shop.active()).containsExactly("ledger", "legacy");
  }

  @Test
  void shardsThatADeadCanaryHasRenumberedRunAsTheOtherNodesDeclareThem() {
    shop.start(
        release(service("shard", it -> it.cloned(c -> c.max(1).nodeMax(2).globallyUnique(true)))),
        "n1");
    shop.start(
        new Release(
            "shop",
            2,
            SEARCH,
            service(
                "shard",
                it -> it.after("search").cloned(c -> c.max(2).nodeMax(2).globallyUnique(true)))),
        "canary");
    shop.crash("canary");
    shop.pass(42);
    assertThat(shop.active()).containsExactly("shard:0");
  }

  @Test
  void anOrderThatADeadCanaryHasReversedFormsNoCircle() {
    shop.start(release(service("ledger", it -> it.after("legacy")), LEGACY), "n1");
    shop.start(
        new Release(
            "shop",
            2,
            service("search", it -> it.group("g", 0)),
            service("ledger", it -> it.group("g", 1)),
            service("legacy", it -> it.after("ledger"))),
        "canary");
    shop.crash("canary");
    shop.pass(60);
    assertThat(shop.active()).containsExactly("ledger", "legacy");
  }

  @Test
  void aVersionStaysWhileTheDeclarationsOfARunningNodeAreUnknown() {
    shop.start(release(LEDGER, LEGACY), "n1");
    shop.start(new Release("shop", 2, LEDGER), "n2");
    shop.cluster.node("n2").fate =
        write ->
            TinyStore.keys(write).contains(DocumentKey.declared("n2")) ? Fate.REFUSED : Fate.DONE;
    shop.cluster.delete(DocumentKey.declared("n2"));
    Stored config = shop.cluster.store.get(DocumentKey.CONFIG);

    shop.pass(35);
    assertThat(shop.cluster.store.get(DocumentKey.CONFIG)).isEqualTo(config);
  }

  @Test
  void aNodeThatIsDownWithALowerVersionHoldsUpNothing() {
    shop.start(release(LEDGER, LEGACY), "n1", "n2");
    shop.crash("n2");
    shop.pass(10);
    shop.roll(new Release("shop", 2, LEDGER), "n1");
    assertThat(warnings()).isEmpty();
  }

  private List<String> warnings() {
    return ClusterView.of(shop.cluster.store.values(), shop.cluster.now().wall())
        .status()
        .warnings();
  }

  @Test
  void nothingIsDroppedWhileTheDeclarationsOfANodeAreUnknown() {
    shop.start(release(LEDGER, LEGACY), "n1", "n2");
    shop.crash("n2");
    shop.cluster.corrupt(DocumentKey.declared("n2"));

    shop.roll(release(NEW_LEDGER), "n1");
    shop.pass(60);
    assertThat(shop.inForce()).containsExactly(NEW_LEDGER, LEGACY);
  }

  @Test
  void aLostReleaseWhoseDeathIsNotProvenHoldsNothingElseDown() {
    shop.start(release(LEDGER, LEGACY), "n1");
    shop.configure(config -> DeclaredProperties.set(config, "fencing", "companion"));
    shop.start(new Release("shop", 2, LEDGER, SEARCH), "canary");
    shop.crash("canary");

    shop.pass(42);

    assertThat(shop.cluster.lease("canary").state().isOver()).isFalse();
    assertThat(shop.active()).containsExactly("ledger", "legacy");
  }

  @Test
  void aNewDcDoesNotBringBackALostRelease() {
    shop.start(release(LEDGER, LEGACY), "n1", "n2");
    shop.start(new Release("shop", 2, NEW_LEDGER), "canary");
    shop.crash("canary");
    shop.pass(42);
    long version = shop.cluster.store.get(DocumentKey.CONFIG).version();

    shop.roll(release(LEDGER, LEGACY), "n1", "n2");

    assertThat(shop.cluster.store.get(DocumentKey.CONFIG).version()).isEqualTo(version);
  }

  @Test
  void aCanaryThatReturnsWithTheOlderVersionDoesNotBringBackItsLostRelease() {
    shop.start(release(LEDGER, LEGACY), "n1");
    shop.start(new Release("shop", 2, NEW_LEDGER), "canary");
    shop.crash("canary");
    shop.pass(42);
    long version = shop.cluster.store.get(DocumentKey.CONFIG).version();

    shop.cluster.application = new ApplicationVersion("shop", 1, ImmutableSortedMap.of());
    TinyCluster.Node back = shop.cluster.add("canary", LEDGER, LEGACY);
    back.fate =
        write ->
            TinyStore.keys(write).contains(DocumentKey.declared("canary"))
                ? Fate.REFUSED
                : Fate.DONE;
    back.connect();
    shop.pass(5);

    assertThat(shop.cluster.store.get(DocumentKey.CONFIG).version()).isEqualTo(version);
  }

  @Test
  void aChangeThatTheStoreRefusesIsNotSentAgainAndAgain() {
    shop.start(release(LEDGER), "n1");
    TinyCluster.Node dc = shop.cluster.node("n1");
    List<Object> refused = new ArrayList<>();
    dc.fate =
        write ->
            TinyStore.keys(write).contains(DocumentKey.CONFIG) && refused.add(write)
                ? Fate.REFUSED
                : Fate.DONE;

    dc.tell(new Input.ResourceAdded(SEARCH));
    shop.pass(20);
    assertThat(notice("n1")).as("what is merely added gets time").isNull();
    shop.pass(11);

    assertThat(refused).hasSizeBetween(1, 2);
    assertThat(notice("n1")).contains("search", "not added yet").doesNotContain("differently");
  }

  @Test
  void theLastNodeOfARolloutDoesNotWarn() {
    shop.start(release(LEDGER), "n1", "n2");
    shop.roll(release(NEW_LEDGER), "n1", "n2");

    assertThat(shop.cluster.node("n2").events)
        .noneMatch(event -> event.describe().contains("differently"));
  }

  @Test
  void aNodeRepairsItsDeclarations() {
    shop.start(release(LEDGER), "n1", "n2");
    var before = shop.cluster.store.get(DocumentKey.declared("n2")).document();

    shop.cluster.corrupt(DocumentKey.declared("n2"));
    shop.pass(1);
    assertThat(shop.cluster.store.get(DocumentKey.declared("n2")).document()).isEqualTo(before);
  }

  @Test
  void nodesOfOneReleaseMayDeclareDifferentServices() {
    shop.start(release(LEDGER), "n1");
    shop.start(release(SEARCH), "n2");

    shop.roll(release(NEW_LEDGER), "n1");
    assertThat(shop.inForce()).containsExactly(NEW_LEDGER, SEARCH);
    assertThat(shop.active()).containsExactly("ledger", "search");
  }

  @Test
  void aServiceMovesToTheOnlyNodeOnWhichTheGroupCanRunThatNeedsIt() {
    shop.start(release(LEDGER, LEGACY), "n1");

    shop.start(
        new Release(
            "shop",
            2,
            LEDGER,
            service("search", it -> it.group("g", 1)),
            service("legacy", it -> it.group("g", 2).colocate("ledger", Score.INFINITY))),
        "n2");

    assertThat(shop.cluster.node("n2").active).containsOnlyKeys("ledger", "legacy", "search");
  }

  @Test
  void aServiceLeavesTheNodeFromWhichTheGroupIsBannedThatNeedsIt() {
    shop.start(
        release(
            LEDGER,
            service("search", it -> it.group("g", 1).prefers("n1", -Score.INFINITY)),
            service("legacy", it -> it.group("g", 2).colocate("ledger", Score.INFINITY))),
        "n1",
        "n2");

    assertThat(shop.cluster.node("n2").active).containsOnlyKeys("ledger", "legacy", "search");
  }

  @Test
  void aRenamedApplicationKeepsItsServicesRunning() {
    shop.start(new Release("default", 1, LEDGER), "n1", "n2");
    shop.roll(new Release("shop", 2, NEW_LEDGER), "n1", "n2");

    assertThat(shop.config().applications()).containsOnlyKeys("shop");
    assertThat(shop.inForce()).containsExactly(NEW_LEDGER);
    assertThat(shop.active()).containsExactly("ledger");
  }

  @Test
  void whatAnAdministratorHasSetSurvivesTheRemovalAndReturnOfAService() {
    SortedMap<String, SortedMap<String, String>> disabled =
        ImmutableSortedMap.of("legacy", ImmutableSortedMap.of("target-role", "Stopped"));
    shop.start(release(LEDGER, LEGACY), "n1");
    shop.configure(config -> config.withOverrides(disabled));

    shop.roll(release(LEDGER), "n1");
    assertThat(shop.inForce()).containsExactly(LEDGER);
    shop.roll(release(LEDGER, LEGACY), "n1");
    assertThat(shop.active()).containsExactly("ledger");
  }

  @Test
  void onlyAHigherVersionRenumbersAClone() {
    shop.start(release(shards(2)), "n1");

    shop.roll(release(shards(4)), "n1");
    assertThat(shop.inForce()).containsExactly(shards(2));
    assertThat(notice("n1"))
        .endsWith(": raise the application's version to change the numbered instances of shard");

    shop.roll(new Release("shop", 2, shards(4)), "n1");
    assertThat(shop.active()).hasSize(4);
  }

  @Test
  void anotherApplicationNeedsAnotherVersionToRenumberAClone() {
    shop.start(release(shards(2)), "n1");

    shop.start(new Release("billing", 1, shards(4)), "n2");
    assertThat(shop.inForce()).containsOnly(shards(2));
    assertThat(notice("n2")).contains("raise the application's version");

    shop.roll(new Release("store", 2, shards(4)), "n1", "n2");
    assertThat(shop.config().applications()).containsOnlyKeys("store");
    assertThat(shop.active()).hasSize(4);
  }

  @Test
  void otherRemovalsDoNotProlongTheWaitOfADependent() {
    shop.start(release(LEDGER, LEGACY, service("mailer", it -> it.after("ledger"))), "n1");

    shop.cluster.node("n1").tell(new Input.ResourceRemoved("ledger"));
    shop.pass(20);
    shop.cluster.node("n1").tell(new Input.ResourceRemoved("legacy"));
    shop.pass(12);
    assertThat(shop.active()).containsExactly("mailer");
  }

  @Test
  void aRemovedServiceIsDroppedOnlyOnceItHasStopped() {
    shop.start(release(LEDGER, LEGACY), "n1");
    TinyCluster.Node node = shop.cluster.node("n1");
    node.holdsOperations = true;

    node.tell(new Input.ResourceRemoved("legacy"));
    shop.pass(3);
    assertThat(shop.inForce()).containsExactly(LEDGER, LEGACY);

    node.finish(node.held.remove(0));
    shop.pass(1);
    assertThat(shop.inForce()).containsExactly(LEDGER);
  }

  @Test
  void aDependentWaitsForAServiceThatARestartedNodeAddsLate() {
    ResourceDefinition mailer = service("mailer", it -> it.after("ledger"));
    shop.start(release(LEDGER, mailer), "n1");

    shop.roll(release(mailer), "n1");
    shop.pass(10);
    assertThat(shop.active()).isEmpty();
    shop.cluster.node("n1").tell(new Input.ResourceAdded(LEDGER));
    shop.pass(1);
    assertThat(shop.active()).containsExactly("ledger", "mailer");

    shop.roll(release(mailer), "n1");
    shop.pass(30);
    assertThat(shop.inForce()).containsExactly(mailer);
  }

  @Test
  void aNodeForgetsTheFailuresOfARemovedService() {
    shop.start(release(LEDGER), "n1");
    TinyCluster.Node node = shop.cluster.node("n1");
    node.service = call -> call.operation() == Operation.START ? "it cannot start" : null;
    node.tell(new Input.ResourceAdded(service("broken", it -> it.migrationThreshold(1))));
    shop.pass(2);
    assertThat(reported()).containsKey("broken");

    node.tell(new Input.ResourceRemoved("broken"));
    shop.pass(2);
    assertThat(reported()).containsOnlyKeys("ledger");
  }

  private SortedMap<String, ?> reported() {
    return shop.cluster.read(DocumentKey.report("n1"), ReportDocument.class).resources();
  }
}
