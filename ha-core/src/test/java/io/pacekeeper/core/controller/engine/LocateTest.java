package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.engine.TinyCluster.Node;
import io.pacekeeper.core.controller.membership.ServiceDirectory;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A node that is neither the DC nor a candidate locates services that have published nothing. */
class LocateTest {
  private static final ResourceDefinition LEADER = ResourceDefinition.ofDefaults("leader");

  private final TinyCluster cluster = new TinyCluster();

  /** Starts the cluster, and returns that node. */
  private Node start(ResourceDefinition... resources) {
    cluster.join("dc");
    cluster.join("n1", resources);
    cluster.join("n2", resources);
    cluster.join("n3");
    Node client = cluster.join("other");
    pass(3000);
    assertThat(client.interest.reports()).as("before it has asked").isFalse();
    return client;
  }

  private void pass(long millis) {
    cluster.pass(Duration.ofMillis(millis));
  }

  private List<ActiveInstance> locate(Node node, String resource) {
    node.tell(new Input.LocationsWanted());
    cluster.settle();
    return ServiceDirectory.find(node.directory, resource);
  }

  private void standby(String node) {
    cluster.write(DocumentKey.node(node), new NodeDocument(true, false, new TreeMap<>(), null));
  }

  @Test
  void aServiceIsFoundWhereverItGoesAndAskingWritesNothing() {
    Node client = start(LEADER, ResourceDefinition.ofDefaults("leader-2"));
    Node first = cluster.home("leader");
    int writes = cluster.writes.size();

    for (Node node : cluster.nodes.values()) {
      assertThat(locate(node, "leader"))
          .containsExactly(
              new ActiveInstance(
                  "leader", 0, first.name, Role.STARTED, first.active.get("leader"), Map.of()));
    }
    assertThat(cluster.writes).hasSize(writes);
    assertThat(locate(client, "no such thing")).isEmpty();

    standby(first.name);
    pass(100);
    assertThat(locate(client, "leader"))
        .extracting(ActiveInstance::node)
        .containsExactly(cluster.home("leader").name)
        .doesNotContain(first.name);
  }

  @Test
  void theReportOfANodeThatIsGoneFindsNothingAndMayBeDeleted() {
    Node client = start(LEADER);
    assertThat(locate(client, "leader")).hasSize(1);
    Node home = cluster.home("leader");
    home.kill();
    home.expireSession();
    assertThat(locate(client, "leader")).isEmpty();

    cluster.delete(DocumentKey.report(home.name));
    pass(100);
    assertThat(client.events).noneMatch(ClusterEvent.DocumentUnreadable.class::isInstance);
  }

  @Test
  void aLostHostIsNotFoundOnceItsLeaseIsRevokedAlthoughItsSessionLasts() {
    Node client = start(LEADER);
    assertThat(locate(client, "leader")).hasSize(1);
    Node lost = cluster.home("leader");

    lost.kill();
    pass(15_000);

    assertThat(cluster.store).containsKey(DocumentKey.member(lost.name));
    assertThat(locate(client, "leader"))
        .extracting(ActiveInstance::node)
        .hasSize(1)
        .doesNotContain(lost.name);
  }

  @Test
  void knownLocationsHoldUntilTheLeaseEndsAndAgainWhenTheNodeIsBack() {
    Node client = start(LEADER);
    pass(30_000);
    assertThat(client.directory.untilNanos()).isEqualTo(client.watchdog.beginUntilNanos());

    client.disconnect();
    pass(15_000);
    assertThat(client.directory.followed()).isFalse();
    assertThat(client.directory.untilNanos()).isLessThan(cluster.now().nanos());

    client.connect();
    pass(500);
    assertThat(client.directory.followed()).isTrue();
    assertThat(client.directory.untilNanos()).isGreaterThan(cluster.now().nanos());
  }

  @Test
  void instancesAreFoundWithTheirNumbersAndRoles() {
    Node client =
        start(
            Resource.of("db", () -> null).promotable(clone -> {}).build().definition(),
            Resource.of("shard", () -> null)
                .cloned(c -> c.max(3).nodeMax(2).globallyUnique(true))
                .build()
                .definition());

    assertThat(locate(client, "db"))
        .extracting(ActiveInstance::role, one -> one.fencingToken() > 0)
        .containsExactly(tuple(Role.PROMOTED, true), tuple(Role.UNPROMOTED, false));
    assertThat(locate(client, "shard"))
        .extracting(ActiveInstance::instance)
        .containsExactlyInAnyOrder(0, 1, 2);
  }

  @Test
  void aServiceThatPublishesInItsStartIsNeverFoundWithoutItsValues() {
    Node client = start(LEADER);
    Node first = cluster.home("leader");
    Node second = cluster.node(first.name.equals("n1") ? "n2" : "n1");
    second.service =
        call -> {
          if (call.operation() == Operation.START) {
            second.tell(
                new Input.ServicePublished(
                    "leader",
                    call.token(),
                    /* ofPromotion= */ false,
                    new TreeMap<>(Map.of("port", "80"))));
          }
          return null;
        };
    // Its member document has just been written, so the next change of it has to wait.
    second.tell(new Input.AttributeSet("zone", "west"));
    cluster.settle();

    standby(first.name);
    assertThat(locate(client, "leader")).isEmpty();
    assertThat(second.active).containsKey("leader");
    pass(200);
    assertThat(locate(client, "leader"))
        .extracting(ActiveInstance::published)
        .containsExactly(Map.of("port", "80"));
  }
}
