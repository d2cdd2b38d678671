package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.engine.TinyCluster.Node;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument.State;
import io.pacekeeper.core.document.NodeDocument;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A leaving node waits for what the cluster moves away, and stops at once what the cluster leaves
 * alone. The drain timeout is 30 s.
 */
class DrainTest {
  private static final ChangeNote NOTE = new ChangeNote("ann", "test", Instant.EPOCH);

  private final TinyCluster cluster = new TinyCluster();
  private final List<String> stops = new ArrayList<>();

  private static Resource.Builder resource(String id) {
    return Resource.whileRunning(id, () -> {});
  }

  private void pass(long millis) {
    cluster.pass(Duration.ofMillis(millis));
  }

  /** Returns the node that runs these resources, beside another that could. */
  private Node started(Resource.Builder... resources) {
    ResourceDefinition[] definitions = new ResourceDefinition[resources.length];
    for (int i = 0; i < resources.length; i++) {
      definitions[i] = resources[i].build().definition();
    }
    Node node = cluster.join("n1", definitions);
    pass(2000);
    assertThat(node.active).hasSize(resources.length);
    cluster.join("n2", definitions);
    pass(1000);
    assertThat(node.active).hasSize(resources.length);
    node.service =
        call -> {
          if (call.operation() == Operation.STOP) {
            stops.add(call.resource());
          }
          return null;
        };
    return node;
  }

  private void override(String resource, String option, String value) {
    ConfigDocument config = cluster.read(DocumentKey.CONFIG, ConfigDocument.class);
    SortedMap<String, String> options = new TreeMap<>(Map.of(option, value));
    cluster.write(
        DocumentKey.CONFIG, config.withOverrides(new TreeMap<>(Map.of(resource, options))));
    pass(500);
  }

  private static void leave(Node node) {
    node.tell(new Input.LeaveRequested("test"));
  }

  private void assertHasLeft(Node node) {
    assertThat(node.finished).isEqualTo("test");
    assertThat(node.halted).isNull();
    assertThat(node.active).isEmpty();
    assertThat(cluster.lease(node.name).state()).isEqualTo(State.RELEASED);
  }

  private static List<String> plans(Node node) {
    return node.events.stream()
        .filter(ClusterEvent.Leaving.class::isInstance)
        .map(ClusterEvent::describe)
        .toList();
  }

  @Test
  void inAClusterInMaintenanceItStopsEverythingAtOnce() {
    Node node = started(resource("db"), resource("app").after("db"));
    cluster.write(
        DocumentKey.DIRECTIVES,
        DirectivesDocument.EMPTY.withMaintenance(List.of(NodeDocument.unnamed()), NOTE));
    pass(500);
    leave(node);
    pass(500);
    assertHasLeft(node);
    assertThat(stops).as("in the order that is declared").containsExactly("app", "db");
    assertThat(cluster.node("n2").active).isEmpty();
    assertThat(plans(node))
        .containsExactly("n1 is leaving: it stops app, db, which the cluster leaves alone");
  }

  /** The DC is the node that leaves, or the other one. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void ifTheDcCannotDecideItStopsEverythingAtOnce(boolean dc) {
    if (!dc) {
      cluster.join("n0");
      pass(500);
    }
    Node node = started(resource("db"), resource("app").after("db"));
    assertThat(cluster.term().node()).isEqualTo(dc ? "n1" : "n0");
    cluster.scheduler =
        (cib, now) -> {
          throw new IllegalStateException("poison");
        };
    leave(node);
    pass(500);
    assertHasLeft(node);
    assertThat(stops).containsExactly("app", "db");
  }

  @Test
  void aNodeInMaintenanceStopsEverythingAtOnce() {
    Node node = started(resource("db"));
    cluster.write(
        DocumentKey.node("n1"), new NodeDocument(false, true, ImmutableSortedMap.of(), null));
    pass(500);
    leave(node);
    pass(500);
    assertHasLeft(node);
  }

  @ParameterizedTest
  @ValueSource(strings = {"is-managed=false", "maintenance=true"})
  void aResourceThatIsLeftAloneDoesNotHoldUpTheOthers(String option) {
    Node node = started(resource("db"), resource("mail"));
    override("db", option.split("=")[0], option.split("=")[1]);
    leave(node);
    pass(500);
    assertHasLeft(node);
    assertThat(cluster.node("n2").active).containsOnlyKeys("mail");
    assertThat(plans(node))
        .containsExactly(
            "n1 is leaving: it waits until the cluster has moved mail; it stops db, which the"
                + " cluster leaves alone");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b", "c"})
  void aMemberOfAGroupThatIsNotManagedDoesNotHoldUpTheGroup(String member) {
    Node node =
        started(
            resource("a").group("g", 1), resource("b").group("g", 2), resource("c").group("g", 3));
    override(member, "is-managed", "false");
    leave(node);
    pass(1000);
    assertHasLeft(node);
    assertThat(stops).containsExactly("c", "b", "a");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b", "c"})
  void aMemberOfAGroupThatCannotBeStoppedHaltsTheJvmWhenTheOthersHaveStopped(String member) {
    Node node =
        started(
            resource("a").group("g", 1).stop(Duration.ofSeconds(3), OnFail.BLOCK),
            resource("b").group("g", 2).stop(Duration.ofSeconds(3), OnFail.BLOCK),
            resource("c").group("g", 3).stop(Duration.ofSeconds(3), OnFail.BLOCK));
    List<String> stopped = new ArrayList<>();
    node.service =
        call -> {
          if (call.resource().equals(member)) {
            return "stuck";
          }
          stopped.add(call.resource());
          return null;
        };
    leave(node);
    pass(1000);
    assertThat(node.halted)
        .isEqualTo("it is leaving, and could not stop these resources: " + member);
    assertThat(stopped).hasSize(2).doesNotContain(member);
  }

  @Test
  void ordersThatContradictEachOtherDoNotHoldItUp() {
    Node node = started(resource("a"), resource("b"));
    cluster.write(
        DocumentKey.node("n1"), new NodeDocument(false, true, ImmutableSortedMap.of(), null));
    node.tell(new Input.ResourceAdded(resource("a").after("b").build().definition()));
    node.tell(new Input.ResourceAdded(resource("b").after("a").build().definition()));
    pass(500);
    leave(node);
    pass(500);
    assertHasLeft(node);
  }

  @Test
  void whatTheClusterMovesIsWaitedFor() {
    Node node = started(resource("db"));
    node.holdsOperations = true;
    leave(node);
    pass(10_000);
    assertThat(node.finished).isNull();
    assertThat(plans(node))
        .containsExactly("n1 is leaving: it waits until the cluster has moved db");
    node.finish(node.held.remove(0));
    pass(500);
    assertHasLeft(node);
  }

  @Test
  @Tag("slow")
  void atTheDrainTimeoutItStopsWhatIsLeftAndOnlyThenDoesThatStartElsewhere() {
    ResourceDefinition db = resource("db").build().definition();
    ResourceDefinition app =
        resource("app").after("db").stop(Duration.ofMinutes(5), OnFail.FENCE).build().definition();
    Node node = cluster.join("n1", db);
    pass(2000);
    Node slow = cluster.join("n2", app);
    Node successor = cluster.join("n3", db);
    pass(2000);
    assertThat(slow.active).containsOnlyKeys("app");
    // The cluster cannot move db while the stop of app runs.
    slow.holdsOperations = true;
    node.holdsOperations = true;

    leave(node);
    pass(29_500);
    assertThat(node.held).isEmpty();
    pass(1000);
    assertThat(node.held)
        .extracting(Effect.RunOperation::operation)
        .containsExactly(Operation.STOP);

    slow.holdsOperations = false;
    slow.finish(slow.held.remove(0));
    pass(3000);
    assertThat(successor.active).isEmpty();
    node.finish(node.held.remove(0));
    pass(500);
    assertHasLeft(node);
    assertThat(successor.active).containsOnlyKeys("db");
  }

  /** Its thread hangs in System.exit until the JVM's shutdown hooks have ended. */
  @Test
  void aCallbackThatEndsTheJvmIsNotWaitedForButItsResourceIsActiveUntilTheJvmIsGone() {
    Node node =
        started(
            resource("a").group("g", 1),
            resource("b").group("g", 2).stop(Duration.ofSeconds(7), OnFail.FENCE),
            resource("mail"));
    node.holdsOperations = true;
    node.tell(new Input.ServiceFailed("b", node.active.get("b"), "broken"));
    pass(100);
    Effect.RunOperation stop = node.held.remove(0);
    assertThat(stop.resource()).isEqualTo("b");
    node.holdsOperations = false;
    node.tell(new Input.OperationExits(stop.id()));
    leave(node);
    pass(1000);
    assertThat(node.active).containsOnlyKeys("b");
    assertThat(node.events)
        .contains(new ClusterEvent.Exiting("n1", "b"))
        .filteredOn(ClusterEvent.Exiting.class::isInstance)
        .hasSize(1);
    assertThat(cluster.node("n2").active).containsOnlyKeys("mail");
    pass(5000);
    assertThat(node.halted).isNull();
    assertThat(node.finished).isNull();
    assertThat(cluster.lease("n1").state()).isEqualTo(State.HELD);
    assertThat(cluster.node("n2").active).as("the successor waits").containsOnlyKeys("mail");

    node.kill();
    node.expireSession();
    pass(10_000);
    assertThat(cluster.node("n2").active).containsOnlyKeys("a", "b", "mail");
  }

  @Test
  void aJvmThatDoesNotEndAfterAllIsHalted() {
    Node node = started(resource("a").stop(Duration.ofSeconds(7), OnFail.FENCE));
    node.holdsOperations = true;
    leave(node);
    pass(100);
    node.tell(new Input.OperationExits(node.held.remove(0).id()));
    pass(6500);
    assertThat(node.halted).isNull();
    pass(1000);
    assertThat(node.halted)
        .isEqualTo("a callback of a has called System.exit, but the JVM did not end in time");
  }
}
