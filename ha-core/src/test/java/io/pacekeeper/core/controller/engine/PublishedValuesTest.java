package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.engine.TinyCluster.Node;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What the nodes of a cluster hear of what a service has published. */
class PublishedValuesTest {
  private static final ResourceDefinition A = ResourceDefinition.ofDefaults("a");
  private static final ResourceDefinition DB =
      Resource.of("db", () -> null).promotable(clone -> {}).build().definition();

  private final TinyCluster cluster = new TinyCluster();

  private void pass(long millis) {
    cluster.pass(Duration.ofMillis(millis));
  }

  /** Has each node publish its name whenever it starts or promotes something. */
  private void join(String name, ResourceDefinition... resources) {
    Node node = cluster.add(name, resources);
    node.service =
        call -> {
          if (call.operation() == Operation.START || call.operation() == Operation.PROMOTE) {
            publish(node, call.resource(), call.token(), call.operation().name(), name);
          }
          return null;
        };
    node.connect();
    pass(2_000);
  }

  private static void publish(Node node, String resource, long token, String key, String value) {
    boolean ofPromotion = key.equals(Operation.PROMOTE.name());
    node.tell(
        new Input.ServicePublished(
            resource, token, ofPromotion, new TreeMap<>(Map.of(key, value))));
  }

  private List<ActiveInstance> located(String node) {
    return cluster.node(node).directory.instances();
  }

  private void standby(String node, boolean standby) {
    cluster.write(DocumentKey.node(node), new NodeDocument(standby, false, new TreeMap<>(), null));
  }

  @Test
  void everyNodeFindsTheActiveInstanceAndNoFormerOne() {
    join("n1", A);
    join("n2", A);
    join("n3");
    for (String node : List.of("n1", "n2", "n3")) {
      assertThat(located(node)).singleElement().matches(found -> found.node().equals("n1"));
    }

    standby("n1", true);
    pass(200);

    ActiveInstance found =
        new ActiveInstance(
            "a", 0, "n2", Role.STARTED, cluster.node("n2").active.get("a"), Map.of("START", "n2"));
    for (String node : List.of("n1", "n2", "n3")) {
      assertThat(located(node)).containsExactly(found);
    }
  }

  @Test
  void theValuesOfAPromotionEndWithIt() {
    join("n1", DB);
    join("n2", DB);
    assertThat(located("n2"))
        .extracting(ActiveInstance::node, ActiveInstance::role, ActiveInstance::published)
        .containsExactly(
            tuple("n1", Role.PROMOTED, Map.of("START", "n1", "PROMOTE", "n1")),
            tuple("n2", Role.UNPROMOTED, Map.of("START", "n2")));

    Node first = cluster.node("n1");
    long token = located("n1").get(0).fencingToken();
    first.tell(new Input.ServiceReleased("db", token));
    pass(500);

    assertThat(located("n1"))
        .extracting(ActiveInstance::node, ActiveInstance::role, ActiveInstance::published)
        .containsExactly(
            tuple("n2", Role.PROMOTED, Map.of("START", "n2", "PROMOTE", "n2")),
            tuple("n1", Role.UNPROMOTED, Map.of("START", "n1")));
  }

  @Test
  void whatANodeHasPublishedGoesWithIt() {
    join("n1", A);
    join("n2");
    cluster.node("n1").kill();
    cluster.node("n1").expireSession();
    pass(100);

    assertThat(located("n2")).isEmpty();
  }

  @Test
  void aServiceThatPublishesAllTheTimeIsWrittenOnceASecond() {
    join("n1", A);
    Node node = cluster.node("n1");
    int writes = cluster.writesBesidesRenewals().size();
    for (int i = 0; i < 100; i++) {
      publish(node, "a", node.active.get("a"), "i", "" + i);
      pass(50);
    }
    pass(1_000);

    assertThat(cluster.writesBesidesRenewals().size() - writes).isBetween(5, 7);
    assertThat(located("n1").get(0).published()).isEqualTo(Map.of("i", "99"));
  }

  @Test
  void whatAnEarlierActivationPublishesLateIsNotShown() {
    join("n1", A);
    Node node = cluster.node("n1");

    publish(node, "a", node.active.get("a") - 1, "address", "old");
    pass(2_000);

    assertThat(located("n1").get(0).published()).isEqualTo(Map.of("START", "n1"));
  }
}
