package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Operation;
import io.pacekeeper.api.OrderKind;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.Fixtures;
import io.pacekeeper.core.cib.GroupSettings;
import io.pacekeeper.core.controller.Effect.RunOperation;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.engine.TinyCluster.Node;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.OrderedAction;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.TransitionOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The app starts after the db. The db runs on n1 and can run on n2; the app runs on n3. */
@Tag("slow")
class DelayedActionsTest {
  private static final ResourceDefinition DB = definition(resource("db").prefers("n1", 100));
  private static final ResourceDefinition APP = definition(resource("app").after("db"));

  private final TinyCluster cluster = new TinyCluster();
  private final List<String> calls = new ArrayList<>();

  @BeforeEach
  void startBoth() {
    cluster.join("dc");
    pass(2_000);
    join("n1", DB);
    join("n2", DB);
    join("n3", APP);
    assertThat(calls).containsExactly("start db on n1", "start app on n3");
    calls.clear();
  }

  @Test
  void theDbWaitsForTheReportOfAnAppThatIsStarting() {
    Node node = cluster.node("n3");
    node.holdsOperations = true;
    node.tell(new Input.ServiceFailed("app", node.active.get("app"), "broken"));
    pass(0);
    node.finish(node.held.remove(0));
    for (int millis = 0; node.held.isEmpty() && millis < 10_000; millis += 50) {
      pass(50);
    }
    assertThat(node.held).hasSize(1);
    node.paused = true;
    crash("n1");
    assertThat(calls).containsExactly("stop app on n3");

    release(node);

    assertThat(calls.subList(1, calls.size()))
        .containsExactly("start app on n3", "start db on n2", "stop app on n3", "start app on n3");
  }

  @Test
  void anInstanceOfACloneIsNotStoppedUnderADependentThatIsStarting() {
    ResourceDefinition cache = definition(resource("cache").cloned(clone -> {}));
    ResourceDefinition shop =
        definition(resource("shop").after("cache").colocate("cache", Score.INFINITY));
    join("n4", cache);
    standby("n5", true);
    Node node = join("n5", cache, shop);
    node.holdsOperations = true;
    standby("n5", false);
    node.finish(node.held.remove(0));
    calls.clear();

    standby("n5", true);
    assertThat(node.held).extracting(RunOperation::resource).containsExactly("shop");
    release(node);

    assertThat(calls).containsExactly("start shop on n5", "stop shop on n5", "stop cache on n5");
  }

  @Test
  void dependentsThatWaitForARestartOnTheirNodeAreNotStoppedAgain() {
    join("n5", definition(resource("queue")));
    Node node =
        join(
            "n4",
            definition(resource("ledger").after("queue")),
            definition(resource("invoices").after("ledger")),
            definition(resource("mail").after("invoices")));
    calls.clear();
    node.holdsOperations = true;
    node.tell(new Input.ServiceFailed("ledger", node.active.get("ledger"), "broken"));
    for (int millis = 0; node.held.isEmpty() && millis < 10_000; millis += 10) {
      pass(10);
    }
    long first = orders("n4").number().token();
    for (String dependent : List.of("mail", "invoices")) {
      assertThat(node.held).extracting(RunOperation::resource).containsExactly(dependent);
      node.finish(node.held.remove(0));
      pass(0);
    }
    assertThat(node.held).extracting(RunOperation::resource).containsExactly("ledger");

    pass(500);

    // Another stop would restart them if it came just after their start.
    assertThat(orders("n4").actions())
        .filteredOn(action -> action.operation() == Operation.STOP)
        .extracting(OrderedAction::token)
        .containsOnly(first);
    release(node);
    assertThat(calls).hasSize(6);
  }

  @ParameterizedTest
  @ValueSource(strings = {"single", "clone", "shards"})
  void aGroupThatWaitsIsNotStoppedAgainWhateverHappensToOthers(String kind) {
    List<Resource.Builder> members =
        List.of(
            resource("cache").group("shop", 1).after("ledger"), resource("cart").group("shop", 2));
    if (kind.equals("clone")) {
      members.forEach(one -> one.cloned(clone -> {}));
    } else if (kind.equals("shards")) {
      members.forEach(one -> one.shards(2));
    }
    ResourceDefinition cache = definition(members.get(0));
    ResourceDefinition cart = definition(members.get(1));
    Node node = join("n4", definition(resource("ledger")), cache, cart);
    join("n5", cache, cart);
    node.holdsOperations = true;
    fail("n4", "ledger");
    while (!node.held.get(0).resource().equals("ledger")) {
      node.finish(node.held.remove(0));
      pass(0);
    }
    long restart = orders("n4").number().token();
    calls.clear();

    pass(500);
    fail("n3", "app");
    assertThat(calls).containsExactly("stop app on n3", "start app on n3");
    while (!node.held.isEmpty()) {
      assertThat(orders("n4").actions())
          .noneMatch(action -> action.operation() == Operation.STOP && action.token() > restart);
      node.finish(node.held.remove(0));
      pass(600);
    }

    assertThat(node.active).hasSize(kind.equals("shards") ? 5 : 3);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aDependentThatWaitsForItsStartIsStoppedIfItLosesWhatElseItNeeds(boolean comesBack) {
    ResourceDefinition queue = definition(resource("queue").prefers("n5", 100));
    join("n5", queue);
    if (comesBack) {
      join("n6", queue);
    }
    Node node =
        join(
            "n4",
            definition(resource("ledger")),
            definition(resource("invoices").after("ledger").after("queue")));
    node.holdsOperations = true;
    fail("n4", "ledger");
    node.finish(node.held.remove(0));
    pass(500);
    assertThat(node.held).extracting(RunOperation::resource).containsExactly("ledger");
    calls.clear();

    crash("n5");
    assertThat(calls.contains("start queue on n6")).isEqualTo(comesBack);
    release(node);

    assertThat(calls).filteredOn("start invoices on n4"::equals).hasSize(comesBack ? 1 : 0);
  }

  @Test
  void aDependentThatWaitsForItsStartIsStoppedIfItLosesWhatItNeedsIndirectly() {
    join("n5", definition(resource("queue")));
    Node node =
        join(
            "n4",
            definition(resource("ledger").after("queue")),
            definition(resource("invoices").after("ledger")));
    node.holdsOperations = true;
    fail("n4", "ledger");
    node.finish(node.held.remove(0));
    pass(500);
    assertThat(node.held).extracting(RunOperation::resource).containsExactly("ledger");
    calls.clear();

    crash("n5");
    release(node);

    assertThat(calls).doesNotContain("start invoices on n4");
  }

  @Test
  void aBatchLimitDoesNotCutOffTheRestartOfTheApp() {
    ConfigDocument config = cluster.read(DocumentKey.CONFIG, ConfigDocument.class);
    TransitionOptions oneByOne = Fixtures.transitionOptions(1, 0, false, Duration.ZERO, 0);
    cluster.write(
        DocumentKey.CONFIG, config.withOptions(config.options().withTransition(oneByOne)));

    crash("n1");

    assertThat(calls).containsExactly("stop app on n3", "start db on n2", "start app on n3");
  }

  @Test
  void theDbWaitsUntilANodeHasHaltedThatBlocksTheStopOfTheApp() {
    Node node = join("n4", definition(resource("web").after("app")));
    node.service = call -> call.operation() == Operation.STOP ? "it hangs" : null;
    calls.clear();

    crash("n1");
    assertThat(node.halted).contains("the stop of web failed");
    crash("n4");

    assertThat(calls).containsExactly("start db on n2", "stop app on n3", "start app on n3");
  }

  @Test
  void theDbDoesNotWaitForTheHaltOfANodeThatRunsOnlyTheApp() {
    Node node = cluster.node("n3");
    node.service = call -> "it hangs";
    fail("n3", "app");
    assertThat(node.halted).isNotNull();

    crash("n1");

    assertThat(calls).containsExactly("start db on n2");
  }

  @Test
  void theDbWaitsForTheReportOfADependentThatIsBeingPromoted() {
    Node node = join("n4", definition(resource("hub").after("db").promotable(clone -> {})));
    node.tell(new Input.PromotionScoreSet("hub", node.active.get("hub"), -Score.INFINITY));
    pass(2_000);
    node.holdsOperations = true;
    node.tell(new Input.PromotionScoreSet("hub", node.active.get("hub"), 10));
    pass(0);
    assertThat(node.held).extracting(RunOperation::operation).containsExactly(Operation.PROMOTE);
    node.paused = true;

    crash("n1");
    release(node);

    assertThat(calls).containsSubsequence("stop hub on n4", "start hub on n4");
  }

  @Test
  void theDbWaitsForADependentWhoseStopIsSerializedWithABusyResource() {
    Node busy = join("n4", definition(resource("backup")));
    join(
        "n5",
        definition(
            resource("index")
                .after("db")
                .after("backup", OrderKind.SERIALIZE, false, Role.STARTED)));
    busy.holdsOperations = true;
    fail("n4", "backup");
    calls.clear();

    crash("n1");
    release(busy);

    assertThat(calls).containsSubsequence("stop index on n5", "start index on n5");
  }

  @Test
  void oneMoreInstanceOfACloneDoesNotWaitForItsDependents() {
    ResourceDefinition cache = definition(resource("cache").cloned(clone -> {}));
    join("n4", cache);
    join("n5", definition(resource("shop").after("cache")));
    join("n6", definition(resource("web").after("shop"))).holdsOperations = true;
    fail("n5", "shop");
    calls.clear();

    join("n7", cache);

    assertThat(calls).containsExactly("start cache on n7");
  }

  @Test
  void afterAnOutageOneInstanceOfACloneThatAnswersIsEnough() {
    ResourceDefinition cache = definition(resource("cache").cloned(clone -> {}));
    join("n4", cache);
    join("n5", cache);
    join("n6", definition(resource("shop").after("cache")));
    cluster.node("dc").paused = true;
    pass(2_500);
    cluster.node("dc").paused = false;
    cluster.node("n4").kill();
    calls.clear();

    fail("n6", "shop");

    assertThat(calls).containsExactly("stop shop on n6", "start shop on n6");
  }

  @Test
  void afterAnOutageTheAppWaitsForTheReportOfTheNodeWithTheDb() {
    cluster.nodes.values().forEach(Node::disconnect);
    pass(10_000);
    calls.clear();

    List.of("dc", "n2", "n3").forEach(name -> cluster.node(name).connect());
    pass(2_000);
    assertThat(calls).isEmpty();
    cluster.node("n1").connect();
    pass(500);

    assertThat(calls).containsExactly("start db on n1", "start app on n3");
  }

  @Test
  void aNodeThatHasKeptTheDbThroughAnOutageIsAskedAndAnswers() {
    List<Node> cutOff = List.of(cluster.node("dc"), cluster.node("n3"));
    cutOff.forEach(Node::disconnect);
    pass(6_500);

    cutOff.forEach(Node::connect);
    pass(100);

    assertThat(calls).containsExactly("stop app on n3", "start app on n3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"order db,app", "order db then-action=promote"})
  void afterAnOutageAnExtendedOrderWaitsForAReportToo(String order) {
    join("n4", definition(resource("hub").promotable(clone -> {})));
    override("hub", "constraint.o", order);
    cluster.nodes.values().forEach(Node::disconnect);
    pass(10_000);
    calls.clear();

    List.of("dc", "n2", "n4").forEach(name -> cluster.node(name).connect());
    pass(2_000);
    assertThat(calls).doesNotContain("promote hub on n4");

    cluster.node("n1").connect();
    pass(2_000);
    assertThat(calls).containsSubsequence("start db on n1", "promote hub on n4");
  }

  @Test
  void afterAnOutageOneAlternativeThatAnswersIsEnough() {
    join("n4", definition(resource("queue")));
    join("n5", definition(resource("shop")));
    override("shop", "constraint.o", "order db,queue");
    cluster.node("dc").paused = true;
    pass(2_500);
    cluster.node("dc").paused = false;
    cluster.node("n4").kill();
    calls.clear();

    fail("n5", "shop");

    assertThat(calls).containsExactly("stop shop on n5", "start shop on n5");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anOrderOfStopsWaitsForWhatMayBeStarting(boolean cloned) {
    join("n4", definition(cloned ? resource("disk").cloned(clone -> {}) : resource("disk")));
    standby("n5", true);
    Node node = join("n5", definition(resource("shop")));
    override(
        "disk", "constraint.o", "order shop first-action=stop then-action=stop symmetrical=false");
    node.holdsOperations = true;
    standby("n5", false);
    node.paused = true;
    calls.clear();

    standby("n5", true);
    standby("n4", true);
    pass(1_000);
    release(node);

    assertThat(calls).containsExactly("start shop on n5", "stop shop on n5", "stop disk on n4");
  }

  private void override(String id, String name, String value) {
    ConfigDocument config = cluster.read(DocumentKey.CONFIG, ConfigDocument.class);
    cluster.write(
        DocumentKey.CONFIG,
        GroupSettings.of(config).withOverrides(List.of(id), Map.of(name, value)));
    pass(1_000);
  }

  private static Resource.Builder resource(String id) {
    return Resource.whileRunning(id, () -> {});
  }

  private static ResourceDefinition definition(Resource.Builder builder) {
    return builder.build().definition();
  }

  private OrdersDocument orders(String node) {
    return cluster.read(DocumentKey.orders(node), OrdersDocument.class);
  }

  private void standby(String name, boolean standby) {
    cluster.write(DocumentKey.node(name), new NodeDocument(standby, false, new TreeMap<>(), null));
    pass(0);
  }

  private Node join(String name, ResourceDefinition... resources) {
    Node node = cluster.add(name, resources);
    node.service =
        call -> {
          if (call.operation() != Operation.MONITOR) {
            String operation = call.operation().name().toLowerCase(Locale.ROOT);
            calls.add(operation + " " + call.resource() + " on " + name);
          }
          return null;
        };
    node.connect();
    pass(100);
    return node;
  }

  private void fail(String name, String resource) {
    Node node = cluster.node(name);
    node.tell(new Input.ServiceFailed(resource, node.active.get(resource), "broken"));
    pass(500);
  }

  private void release(Node node) {
    node.paused = false;
    node.holdsOperations = false;
    node.finish(node.held.remove(0));
    pass(2_000);
  }

  private void crash(String name) {
    cluster.node(name).kill();
    cluster.write(DocumentKey.lease(name), cluster.lease(name).with(LeaseDocument.State.DEAD));
    pass(200);
  }

  private void pass(long millis) {
    cluster.pass(Duration.ofMillis(millis));
  }
}
