package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.JoinOptions;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.controller.engine.TinyCluster.Node;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.status.SchemaWarnings;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Two installations have the same database and the same default name of their cluster. */
class OtherSchemasTest {
  private static final LeaseOptions LEASE = LeaseOptions.ofLength(Duration.ofSeconds(8));
  private static final JoinOptions CHOSEN = JoinOptions.DEFAULTS;
  private static final JoinOptions BY_DEFAULT = CHOSEN.withDefaultCluster("shop");

  private final TinyCluster cluster = new TinyCluster();

  private Node start(String name, String application, String schema, JoinOptions joining) {
    cluster.options =
        options ->
            options.withApplication(application, 1).withAttribute(SchemaWarnings.ATTRIBUTE, schema);
    Node node = cluster.add(name, LEASE, joining, ResourceDefinition.ofDefaults(application));
    node.connect();
    cluster.pass(Duration.ofSeconds(2));
    return node;
  }

  private static List<String> refusals(Node node) {
    return node.events.stream()
        .filter(ClusterEvent.JoinRefused.class::isInstance)
        .map(event -> ((ClusterEvent.JoinRefused) event).reason())
        .toList();
  }

  private static long joins(Node node) {
    return node.events.stream().filter(ClusterEvent.Joined.class::isInstance).count();
  }

  @Test
  void aNodeInAnotherSchemaIsRefusedWhileTheOtherNodeRuns() {
    Node north = start("n1", "shop", "north", BY_DEFAULT);
    Node south = start("n2", "shop", "south", BY_DEFAULT);

    assertThat(refusals(south))
        .containsExactly(
            "it works in the database schema south, and n1 in north, but each service and job would run in only one of them: to stay in this cluster, set pacekeeper.cluster=shop; if these are two installations, end all nodes of this one, and then give it its own pacekeeper.cluster");
    assertThat(cluster.store).doesNotContainKey(DocumentKey.lease("n2"));

    north.kill();
    north.expireSession();
    cluster.pass(Duration.ofSeconds(1));
    assertThat(joins(south)).isOne();
  }

  @Test
  void theSameSchemaAnotherApplicationAndAChosenNameAreNotRefused() {
    start("n1", "shop", "north", BY_DEFAULT);

    assertThat(
            List.of(
                start("n2", "shop", "north", BY_DEFAULT),
                start("n5", "shop", "north,public", BY_DEFAULT),
                start("n3", "office", "office", BY_DEFAULT),
                start("n4", "shop", "south", CHOSEN)))
        .allMatch(node -> joins(node) == 1 && refusals(node).isEmpty());
  }

  @Test
  void aNodeThatHasCrashedDoesNotKeepOutItsSuccessorInAnotherSchema() {
    start("n1", "shop", "north", BY_DEFAULT).kill();

    Node successor = start("n1", "shop", "south", BY_DEFAULT);
    cluster.pass(Duration.ofSeconds(10));

    assertThat(refusals(successor)).isEmpty();
    assertThat(joins(successor)).isOne();
  }

  @Test
  void aNodeWhoseLeaseHasEndedJoinsAgainBesideANewcomer() {
    Node north = start("n1", "shop", "north", BY_DEFAULT);
    start("n2", "shop", "south", CHOSEN);

    north.disconnect();
    north.expireSession();
    cluster.pass(Duration.ofSeconds(20));
    north.beginSession();
    north.connect();
    cluster.pass(Duration.ofSeconds(5));

    assertThat(refusals(north)).isEmpty();
    assertThat(joins(north)).isEqualTo(2);
  }
}
