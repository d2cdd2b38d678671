package io.pacekeeper.core.status;

import static io.pacekeeper.core.status.SampleDocuments.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.api.ClusterStatus.ResourceStatus;
import io.pacekeeper.api.LossPolicy;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.api.status.InstanceCount;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.Claim;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.ConfigDocument.Application;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.PromotionState;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.ResourceState.Phase;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Stopped is never healthy, unless somebody asked for the stop. */
class WantedInstancesTest {
  private static final ChangeNote NOTE = new ChangeNote("ann", "pk", NOW.minusSeconds(9));
  private static final List<Claim> BY_ANN =
      List.of(new Claim("ann", "", NOW.minusSeconds(9), null));
  private static final DirectivesDocument MAINTENANCE =
      DirectivesDocument.EMPTY.withMaintenance(BY_ANN, NOTE);

  /** The scheduler would start the instances, but the documents show no DC at work. */
  private static final String NO_OBSTACLE =
      "if that lasts, see pk history, and the logs of the nodes";

  private static final ResourceState STARTED = SampleDocuments.state(Phase.STARTED);
  private static final ResourceState PROMOTED =
      STARTED.with(new PromotionState(PromotionState.Stage.PROMOTED, 7, null));

  private final SampleDocuments documents =
      SampleDocuments.of().withNode("node1").withNode("node2").withNode("node3");

  private static Resource.Builder resource(String id) {
    return Resource.of(
        id,
        () ->
            new ResourceAgent() {
              @Override
              public void start(Activation activation) {}

              @Override
              public void stop() {}
            });
  }

  private static Resource.Builder shards(int nodeMax) {
    return resource("cart").cloned(clone -> clone.globallyUnique(true).max(32).nodeMax(nodeMax));
  }

  private void declare(Resource.Builder... resources) {
    declare(ClusterOptions.DEFAULTS, resources);
  }

  private void declare(ClusterOptions options, Resource.Builder... resources) {
    SortedMap<String, ResourceDefinition> all = new TreeMap<>();
    for (Resource.Builder resource : resources) {
      all.put(resource.build().id(), resource.build().definition());
    }
    documents.with(
        DocumentKey.CONFIG,
        new ConfigDocument(
            options,
            ImmutableSortedMap.of("shop", new Application(1, all)),
            ImmutableSortedMap.of(),
            null));
  }

  private void runOn(String resource, String... nodes) {
    for (String node : nodes) {
      documents.withNode(node, Map.of(resource, STARTED));
    }
  }

  private void runShards(String node, int from, int until) {
    Map<String, ResourceState> states = new TreeMap<>();
    IntStream.range(from, until).forEach(number -> states.put("cart:" + number, STARTED));
    documents.withNode(node, states);
  }

  private ClusterStatus status() {
    return documents.view().status();
  }

  private void expect(Health health, String... problems) {
    assertThat(status().problems()).containsExactly(problems);
    assertThat(status().health()).isEqualTo(health);
  }

  @Test
  void theMaintenanceOfTheClusterHidesNoStop() {
    declare(ClusterOptions.DEFAULTS.withMaintenanceMode(true), resource("cart"));
    expect(
        Health.FAILED,
        "cart is not active: end the maintenance of the cluster with pk property set maintenance-mode=false",
        "1 warning");

    declare(resource("cart"));
    documents.with(DocumentKey.DIRECTIVES, MAINTENANCE);
    expect(
        Health.FAILED,
        "cart is not active: end the maintenance of the cluster with pk maintenance off --owner 'ann'",
        "1 warning");

    runOn("cart", "node1");
    expect(Health.DEGRADED, "1 warning");
  }

  @Test
  void aResourceThatIsLeftAloneIsStillWanted() {
    declare(resource("cart").managed(false), resource("ledger"));
    documents.with(
        DocumentKey.DIRECTIVES,
        DirectivesDocument.EMPTY.withResourceMaintenance("ledger", BY_ANN, NOTE));

    expect(
        Health.FAILED,
        "cart is not active: run pk resource manage cart",
        "ledger is not active: run pk resource unmaintenance ledger --everybody");
  }

  @Test
  void aStopThatWasAskedForIsNotMissedInMaintenanceEither() {
    declare(resource("cart"), resource("ledger").after("cart"));
    documents.with(DocumentKey.DIRECTIVES, MAINTENANCE.withStopped("cart", BY_ANN, NOTE));

    expect(Health.DEGRADED, "1 warning");
    assertThat(status().instances()).extracting(InstanceCount::wanted).containsExactly(0, 0);
    assertThat(documents.resource("ledger").idleBecause())
        .isEqualTo("depends on a disabled resource");
  }

  @Test
  void whatWaitsForATicketIsNotWanted() {
    declare(resource("cart").ticket("site", LossPolicy.STOP), shardsOfLedger().after("cart"));

    expect(Health.HEALTHY);
    assertThat(status().resources())
        .extracting(ResourceStatus::idleBecause)
        .containsExactly("needs the ticket site", "depends on a resource without its ticket");
  }

  private static Resource.Builder shardsOfLedger() {
    return resource("ledger").cloned(clone -> clone.globallyUnique(true).max(6).nodeMax(6));
  }

  @Test
  void everyNumberedInstanceCountsAndIsListed() {
    declare(shards(32));
    runShards("node1", 0, 10);
    runShards("node2", 21, 32);

    expect(Health.FAILED, "cart has 21 of 32 instances active: " + NO_OBSTACLE);
    assertThat(status().resources()).hasSize(32);
    assertThat(documents.resource("cart:10").state()).isEqualTo("Stopped");

    runShards("node3", 10, 21);
    expect(Health.HEALTHY);
  }

  @Test
  void aNumberThatRunsTwiceOrIsTooHighMakesUpForNoOther() {
    declare(shards(32));
    runShards("node1", 1, 33);
    runShards("node2", 1, 2);

    expect(Health.FAILED, "cart has 31 of 32 instances active: " + NO_OBSTACLE);
  }

  @Test
  void theDefaultOfNodeMaxIsNamedAsTheCause() {
    declare(shards(1));
    runShards("node1", 0, 1);
    runShards("node2", 1, 2);
    runShards("node3", 2, 3);

    expect(
        Health.FAILED,
        "cart has 3 of 32 instances active: a node may run only 1, so raise nodeMax or run pk resource meta cart clone-node-max=32");
  }

  @Test
  void aCloneBelowItsNumberIsDegraded() {
    declare(resource("cart").cloned(clone -> clone.max(4)));
    runOn("cart", "node1", "node2", "node3");

    expect(Health.DEGRADED, "cart has 3 of 4 instances active: add nodes, or lower its clone-max");
  }

  @Test
  void aCloneWithoutANumberIsWantedOnEveryNodeThatMayRunIt() {
    declare(resource("cart").cloned(clone -> {}));
    runOn("cart", "node1", "node2");
    expect(Health.DEGRADED, "cart has 2 of 3 instances active: " + NO_OBSTACLE);

    documents.with(DocumentKey.node("node3"), new NodeDocument(false, true, new TreeMap<>(), null));
    expect(
        Health.DEGRADED,
        "cart has 2 of 3 instances active: run pk node unmaintenance node3 --everybody");

    documents.with(DocumentKey.node("node3"), new NodeDocument(true, false, new TreeMap<>(), null));
    expect(Health.HEALTHY);

    documents.without(DocumentKey.node("node3"));
    declare(resource("cart").cloned(clone -> {}).prefers("node3", -Score.INFINITY));
    expect(Health.HEALTHY);
  }

  @Test
  void aFailureDoesNotLowerWhatIsWanted() {
    declare(resource("cart").cloned(clone -> {}).migrationThreshold(1));
    runOn("cart", "node1", "node2");
    documents.withNode(
        "node3", Map.of("cart", new ResourceState(Phase.STOPPED, 0, Score.INFINITY, null)));

    expect(Health.DEGRADED, "cart has 2 of 3 instances active: run pk resource cleanup cart");
  }

  @Test
  void aCloneThatNoNodeMayRunHasFailed() {
    declare(resource("cart").cloned(clone -> {}));
    for (String node : List.of("node1", "node2", "node3")) {
      documents.with(DocumentKey.node(node), new NodeDocument(true, false, new TreeMap<>(), null));
    }

    expect(
        Health.FAILED,
        "cart is not active: one of: run pk node unstandby node1 --everybody; run pk node unstandby node2 --everybody; run pk node unstandby node3 --everybody");
  }

  @Test
  void aPromotableResourceNeedsItsPromotedInstance() {
    declare(resource("cart").promotable(clone -> {}));
    expect(Health.FAILED, "cart is not active: " + NO_OBSTACLE);

    runOn("cart", "node1", "node2", "node3");
    expect(Health.FAILED, "cart is not promoted: " + NO_OBSTACLE);

    documents.withNode("node1", Map.of("cart", PROMOTED));
    expect(Health.HEALTHY);
  }

  @Test
  void whatFollowsAPromotionThatWasForbiddenIsNotWanted() {
    declare(
        resource("cart").promotable(clone -> {}).targetRole(TargetRole.UNPROMOTED),
        resource("ledger").colocate("cart", Score.INFINITY, Role.STARTED, Role.PROMOTED));
    runOn("cart", "node1", "node2", "node3");

    expect(Health.HEALTHY);
  }

  @Test
  void whatFollowsThePromotionOfADisabledCloneIsNotWanted() {
    declare(
        resource("cart").promotable(clone -> {}).targetRole(TargetRole.STOPPED),
        resource("ledger")
            .afterPromotion("cart")
            .colocate("cart", Score.INFINITY, Role.STARTED, Role.PROMOTED));

    expect(Health.HEALTHY);
    assertThat(documents.resource("ledger").idleBecause())
        .isEqualTo("depends on a disabled resource");
  }

  @Test
  void whatFollowsAPromotionThatLacksItsTicketIsNotWanted() {
    declare(
        resource("cart").promotable(clone -> {}).ticket("site", LossPolicy.STOP),
        resource("ledger").afterPromotion("cart"));

    expect(Health.HEALTHY);
  }

  @Test
  void whatFollowsADisabledResourceIsNotWantedThoughThatIsBannedEverywhere() {
    Resource.Builder banned = resource("cart").prefersWhere("defined #uname", -Score.INFINITY);
    declare(banned, resource("ledger").after("cart"));
    expect(
        Health.FAILED, "cart, ledger are not active: change the constraint 'rule defined #uname'");

    declare(banned.targetRole(TargetRole.STOPPED), resource("ledger").after("cart"));
    expect(Health.HEALTHY);
  }

  @Test
  void aGroupIsNotWantedIfItsLastMemberMustRunWithADisabledResource() {
    declare(
        resource("disk").targetRole(TargetRole.STOPPED),
        resource("cart").group("shop", 1),
        resource("ledger").group("shop", 2).colocate("disk", Score.INFINITY));

    expect(Health.HEALTHY);
  }

  @Test
  void aClonedGroupIsNotWantedIfItsLastMemberLacksATicket() {
    declare(
        resource("cart").group("shop", 1).cloned(clone -> {}),
        resource("ledger").group("shop", 2).cloned(clone -> {}).ticket("site", LossPolicy.STOP));

    expect(Health.HEALTHY);
  }

  @Test
  void whatOnlyPrefersADisabledResourceIsWanted() {
    declare(
        resource("cart").targetRole(TargetRole.STOPPED), resource("ledger").colocate("cart", 100));

    expect(Health.FAILED, "ledger is not active: " + NO_OBSTACLE);
  }

  @Test
  void aCloneThatWaitsForAPromotionIsWantedOnEveryNode() {
    declare(
        resource("cart").promotable(clone -> {}),
        resource("ledger").cloned(clone -> {}).afterPromotion("cart"));

    assertThat(status().instances())
        .filteredOn(count -> count.resource().equals("ledger"))
        .extracting(InstanceCount::wanted)
        .containsExactly(3);
  }

  @Test
  void ofTwoMembersWithOnePositionTheFirstByNameDoesNotNeedTheOther() {
    declare(
        resource("cart").group("shop", 1).prefersWhere("defined #uname", -Score.INFINITY),
        resource("ledger").group("shop", 1).targetRole(TargetRole.STOPPED));
    expect(Health.FAILED, "cart is not active: change the constraint 'rule defined #uname'");
  }
}
