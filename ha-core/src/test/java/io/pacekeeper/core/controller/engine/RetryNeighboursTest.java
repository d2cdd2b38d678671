package io.pacekeeper.core.controller.engine;

import static io.pacekeeper.core.controller.engine.Deployments.service;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.controller.engine.TinyCluster.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What the attempts to start one service mean for the healthy services around it. */
@Tag("slow")
class RetryNeighboursTest {
  private final TinyCluster cluster = new TinyCluster();
  private final List<String> nodes = new ArrayList<>(List.of("n1", "n2"));

  /** What cannot start, as "service@node". */
  private final Set<String> broken = new HashSet<>();

  private final Multiset<String> stops = HashMultiset.create();

  private void start(ResourceDefinition... resources) {
    for (String name : nodes) {
      Node node = cluster.add(name, LeaseOptions.ofLength(Duration.ofMinutes(1)), resources);
      node.service =
          call -> {
            stops.add(call.resource(), call.operation() == Operation.STOP ? 1 : 0);
            boolean fails = broken.contains(call.resource() + "@" + name);
            return fails && call.operation() == Operation.START ? "connection refused" : null;
          };
      node.connect();
    }
    pass(10);
    stops.clear();
  }

  private void pass(int seconds) {
    for (int i = 0; i < seconds; i++) {
      cluster.nanos += 1_000_000_000L;
      cluster.settle();
    }
  }

  @Test
  void aGroupStaysWhereItIsWhileItsLastMemberIsTried() {
    broken.addAll(List.of("outbox@n1", "outbox@n2"));
    start(service("web", it -> it.group("g", 1)), service("outbox", it -> it.group("g", 2)));

    pass(240);
    assertThat(stops).doesNotContain("web");
    broken.clear();
    pass(31);
    assertThat(cluster.activeTimes()).containsOnlyKeys("web", "outbox");
  }

  @Test
  void aMissingInstanceRestartsTheDependentsOfItsCloneOnlyEveryFewMinutes() {
    broken.add("cache@n2");
    start(
        service("cache", it -> it.cloned(clone -> {})),
        service("app", it -> it.cloned(clone -> {}).after("cache")));

    pass(240);
    assertThat(stops).doesNotContain("app");
    pass(120);
    broken.clear();
    pass(300);
    assertThat(cluster.activeTimes()).containsEntry("cache", 2).containsEntry("app", 2);
  }

  @Test
  void aServiceThatRunsWithoutTheInstanceOnItsNodeDoesNotHoldUpItsRetries() {
    broken.add("cache@n2");
    start(
        service("cache", it -> it.cloned(clone -> {})),
        service("app", it -> it.after("cache").prefers("n2", Score.INFINITY)));
    pass(100);
    assertThat(cluster.node("n2").active).containsOnlyKeys("app");

    broken.clear();
    pass(35);
    assertThat(cluster.node("n2").active).containsOnlyKeys("app", "cache");
    assertThat(stops).doesNotContain("app");
  }

  @Test
  void aGroupUsesANodeThatOneMemberAvoidsIfAnotherCanRunOnlyThere() {
    broken.add("a@n1");
    start(
        service("a", it -> it.prefers("n1", 100).group("g", 1)),
        service("b", it -> it.group("g", 2)));
    pass(700);

    broken.clear();
    broken.add("b@n2");
    Node second = cluster.node("n2");
    second.tell(new Input.ServiceFailed("b", second.active.get("b"), "it broke"));
    pass(60);
    assertThat(cluster.node("n1").active).containsOnlyKeys("a", "b");
  }

  @Test
  void aGroupReturnsToAnAvoidedNodeForAMemberThatHasNeverFailed() {
    breakThePoolForTenMinutes(
        service("pool", it -> it.group("g", 1)),
        service("api", it -> it.group("g", 2).avoids("n2")));

    assertThat(cluster.node("n1").active).containsOnlyKeys("pool", "api");
  }

  @Test
  void aServiceThatLeavesNoRoomForAnotherReturnsToAnAvoidedNode() {
    breakThePoolForTenMinutes(
        service("pool", it -> it.prefers("n1", 100)),
        service("api", it -> it.colocate("pool", -Score.INFINITY).avoids("n1")));

    assertThat(cluster.node("n1").active).containsOnlyKeys("pool");
    assertThat(cluster.node("n2").active).containsOnlyKeys("api");
  }

  @Test
  void aServiceThatNumberedInstancesNeedReturnsToAnAvoidedNode() {
    breakThePoolForTenMinutes(
        service("pool", it -> it.prefers("n1", 100)),
        service(
            "api",
            it ->
                it.cloned(clone -> clone.max(3).nodeMax(3).globallyUnique(true))
                    .colocate("pool", Score.INFINITY)
                    .avoids("n2")));

    assertThat(cluster.node("n1").active).hasSize(4).containsKey("pool");
  }

  @ParameterizedTest
  @CsvSource({"100, 0, false", "100, 0, true", "0, 100, false", "0, 100, true"})
  void anInstanceReturnsToAnAvoidedNodeIfAnotherServiceNeedsItPromotedThere(
      int poolPrefers, int apiPrefers, boolean ordered) {
    nodes.add("n3");
    breakThePoolForTenMinutes(
        service("pool", it -> it.prefers("n1", poolPrefers).promotable(clone -> clone.max(2))),
        service(
            "api",
            it ->
                (ordered ? it.afterPromotion("pool") : it)
                    .prefers("n1", apiPrefers)
                    .colocate("pool", Score.INFINITY, Role.STARTED, Role.PROMOTED)
                    .avoids("n2")
                    .avoids("n3")));

    assertThat(cluster.node("n1").active).containsOnlyKeys("pool", "api");
    assertThat(cluster.activeTimes()).containsEntry("pool", 2);
    assertThat(stops.count("pool")).isLessThanOrEqualTo(2);
  }

  @Test
  void anInstanceReturnsToAnAvoidedNodeIfItCanBePromotedNowhereElse() {
    nodes.add("n3");
    breakThePoolForTenMinutes(
        service(
            "pool",
            it ->
                it.promotable(clone -> clone.max(2))
                    .prefers("n1", 100)
                    .prefers("n2", -Score.INFINITY, Role.PROMOTED)
                    .prefers("n3", -Score.INFINITY, Role.PROMOTED)),
        service("api", it -> it.afterPromotion("pool")));

    assertThat(cluster.activeTimes()).containsEntry("pool", 2).containsKey("api");
  }

  @Test
  void anInstanceGoesOnAvoidingANodeOnWhichItCouldNotBePromoted() {
    nodes.add("n3");
    breakThePoolForTenMinutes(
        service(
            "pool",
            it ->
                it.promotable(clone -> clone.max(2))
                    .prefers("n1", 100)
                    .prefers("n1", -Score.INFINITY, Role.PROMOTED)),
        service(
            "api",
            it ->
                it.colocate("pool", Score.INFINITY, Role.STARTED, Role.PROMOTED)
                    .avoids("n2")
                    .avoids("n3")));

    assertThat(cluster.node("n1").active).isEmpty();
    assertThat(stops).isEmpty();
  }

  @Test
  void otherServicesGoOnAvoidingThatNode() {
    List<ResourceDefinition> all = new ArrayList<>();
    for (char first = 'a'; first <= 'z'; first++) {
      broken.add(first + "-mailer@n1");
      all.add(service(first + "-mailer", it -> it.prefers("n1", 100)));
    }
    all.add(service("pool", it -> it.group("g", 1)));
    all.add(service("api", it -> it.group("g", 2).avoids("n2")));
    breakThePoolForTenMinutes(all.toArray(ResourceDefinition[]::new));

    assertThat(cluster.node("n1").active).containsOnlyKeys("pool", "api");
    assertThat(stops).containsOnly("pool");
  }

  @ParameterizedTest
  @CsvSource({"0, report", "1, export"})
  void anAvoidanceStaysIfItsEndWouldCostAServiceOfNoLowerPriority(int priority, String running) {
    broken.add("store@n1");
    start(
        service("store", it -> it.prefers("n1", 100)),
        service(
            "export", it -> it.colocate("store", Score.INFINITY).avoids("n2").priority(priority)),
        service("report", it -> it.colocate("store", Score.INFINITY).avoids("n1")),
        service("pool", it -> it.group("g", 1)),
        service("api", it -> it.group("g", 2).avoids("n2")));
    broken.add("pool@n1");
    Node first = cluster.node("n1");
    first.tell(new Input.ServiceFailed("pool", first.active.get("pool"), "it broke"));
    pass(600);
    broken.clear();
    pass(360);

    assertThat(cluster.activeTimes()).containsOnlyKeys("store", running, "pool", "api");
  }

  @Test
  void aServiceThatCouldRunNowhereAnywayEndsNoAvoidance() {
    breakThePoolForTenMinutes(
        service("pool", it -> it.prefers("n1", 100).group("g", 1)),
        service("api", it -> it.group("g", 2).avoids("n1").avoids("n2")));

    assertThat(cluster.node("n2").active).containsOnlyKeys("pool");
    assertThat(stops).isEmpty();
  }

  static List<Arguments> ties() {
    Map<String, UnaryOperator<Resource.Builder>> kinds = new TreeMap<>();
    kinds.put("single", it -> it);
    kinds.put("clone", it -> it.cloned(clone -> {}));
    kinds.put("shards", it -> it.cloned(clone -> clone.max(2).nodeMax(2).globallyUnique(true)));
    List<Arguments> all = new ArrayList<>();
    for (String cache : kinds.keySet()) {
      for (String api : kinds.keySet()) {
        for (boolean ordered : List.of(false, true)) {
          all.add(
              Arguments.of(
                  Named.of(cache, kinds.get(cache)), Named.of(api, kinds.get(api)), ordered));
        }
      }
    }
    return all;
  }

  @ParameterizedTest
  @MethodSource("ties")
  void theReturnIsOneMoveThatIsNotTakenBack(
      UnaryOperator<Resource.Builder> cache, UnaryOperator<Resource.Builder> api, boolean ordered) {
    breakThePoolForTenMinutes(
        service("pool", it -> it.prefers("n1", 100)),
        service("cache", it -> cache.apply(it).colocate("pool", Score.INFINITY)),
        service(
            "api",
            it ->
                api.apply(ordered ? it.after("cache") : it)
                    .colocate("cache", Score.INFINITY)
                    .avoids("n2")));

    assertThat(cluster.node("n1").active.keySet())
        .contains("pool")
        .anyMatch(name -> name.startsWith("api"));
    assertThat(stops.count("pool")).isLessThanOrEqualTo(2);
  }

  /** Its second failure makes the pool avoid n1. The stops count from the repair. */
  private void breakThePoolForTenMinutes(ResourceDefinition... resources) {
    broken.add("pool@n1");
    start(resources);
    pass(600);
    broken.remove("pool@n1");
    stops.clear();
    pass(360);
  }
}
