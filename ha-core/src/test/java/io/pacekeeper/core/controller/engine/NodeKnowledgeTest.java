package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ClusterEvent.MoveCause;
import io.pacekeeper.api.ClusterEvent.ResourcesMoved;
import io.pacekeeper.api.LocalStatus.State;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.NodeKnowledge;
import io.pacekeeper.core.controller.engine.TinyCluster.Node;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.status.ClusterView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What nodes tell of themselves and of moves, for meters. */
class NodeKnowledgeTest {
  private static final ResourceDefinition A = ResourceDefinition.ofDefaults("a");
  private static final ResourceDefinition B = ResourceDefinition.ofDefaults("b");

  private final TinyCluster cluster = new TinyCluster();

  private void join(String... names) {
    for (String name : names) {
      cluster.add(name, A, B).connect();
      pass(2_000);
    }
  }

  private void pass(long millis) {
    cluster.pass(Duration.ofMillis(millis));
  }

  private NodeKnowledge known(String node) {
    Effect.Known told = cluster.node(node).known;
    assertThat(told).as("what %s has told", node).isNotNull();
    return told.knowledge();
  }

  /** Returns what the DC has told of moves. */
  private List<ResourcesMoved> moves(String dc) {
    return cluster.node(dc).events.stream()
        .filter(ResourcesMoved.class::isInstance)
        .map(ResourcesMoved.class::cast)
        .toList();
  }

  private void die(String name) {
    cluster.node(name).kill();
    cluster.node(name).expireSession();
  }

  @Test
  void everyNodeKnowsTheMembersAndTheDc() {
    join("n1", "n2", "n3");

    for (String node : List.of("n1", "n2", "n3")) {
      assertThat(known(node).members()).containsExactly("n1", "n2", "n3");
      assertThat(known(node).dc()).isEqualTo("n1");
      assertThat(known(node).state()).isEqualTo(State.ONLINE);
      assertThat(known(node).connected()).isTrue();
    }
    assertThat(known("n1").report().resources()).containsKey("a");
    assertThat(known("n3").effective().definitions()).containsOnlyKeys("a", "b");
  }

  @Test
  void aDeadDcIsNoneUntilAnotherIsElected() {
    join("n1", "n2");
    die("n1");
    pass(50);
    assertThat(known("n2").dc()).isNull();
    assertThat(known("n2").members()).containsExactly("n2");

    pass(14_000);
    assertThat(known("n2").dc()).isEqualTo("n2");
  }

  @Test
  void aNodeAtRestTellsNothing() {
    join("n1", "n2");
    NodeKnowledge before = known("n2");

    pass(30_000);

    assertThat(known("n2")).isSameAs(before);
  }

  @Test
  void theDcAndTwoCandidatesKnowTheWholeStatus() {
    join("n1", "n2", "n3", "n4");
    standby("n4", true);
    pass(2_000);

    Instant now = cluster.now().wall();
    for (String node : List.of("n1", "n2", "n3")) {
      assertThat(ClusterView.of(known(node).documents(), now).status())
          .isEqualTo(ClusterView.of(cluster.store.values(), now).status());
    }
    assertThat(known("n4").documents()).isNull();
  }

  @Test
  void aNodeThatIsCutOffKnowsIt() {
    join("n1");
    cluster.node("n1").disconnect();
    pass(10);
    assertThat(known("n1").connected()).isFalse();
  }

  @Test
  void whatALostNodeHadMovesAtOnce() {
    join("n1", "n2", "n3");
    die("n1");
    pass(20_000);

    String dc = cluster.term().node();
    assertThat(moves(dc)).allMatch(move -> move.cause() == MoveCause.NODE_LOST);
    assertThat(moves(dc)).allMatch(move -> move.from().equals("n1"));
    assertThat(moves(dc)).flatExtracting(ResourcesMoved::resources).contains("a");
  }

  @Test
  void eachMoveHasItsCause() {
    join("n1", "n2");
    Node home = cluster.home("a");
    String other = home.name.equals("n1") ? "n2" : "n1";

    standby(home.name, true);
    pass(2_000);
    assertThat(last()).isEqualTo(new Moved(home.name, other, MoveCause.PLACEMENT));

    standby(home.name, false);
    cluster.node(other).tell(new Input.LeaveRequested("it is closed"));
    pass(5_000);
    assertThat(last()).isEqualTo(new Moved(other, home.name, MoveCause.NODE_LEFT));
  }

  @Test
  void aFailureIsACause() {
    join("n1", "n2");
    Node home = cluster.home("a");
    String other = home.name.equals("n1") ? "n2" : "n1";
    home.service =
        call ->
            call.resource().equals("a") && call.operation().name().equals("START")
                ? "no disk"
                : null;

    home.tell(new Input.ServiceFailed("a", home.active.get("a"), "it broke"));
    pass(3_000);

    assertThat(last()).isEqualTo(new Moved(home.name, other, MoveCause.FAILURE));
  }

  private record Moved(String from, String to, MoveCause cause) {}

  private Moved last() {
    List<ResourcesMoved> all = moves(cluster.term().node());
    assertThat(all).isNotEmpty();
    ResourcesMoved last = all.get(all.size() - 1);
    return new Moved(last.from(), last.to(), last.cause());
  }

  private void standby(String node, boolean standby) {
    cluster.write(DocumentKey.node(node), new NodeDocument(standby, false, new TreeMap<>(), null));
  }

  @Test
  void manyMovesAreToldInOneLine() {
    ClusterEvent event =
        new ResourcesMoved(
            List.of("a", "b", "c", "d", "e", "f", "g"),
            "n1",
            "n2",
            MoveCause.NODE_LOST,
            "n1 was lost");

    assertThat(event.describe())
        .isEqualTo("a, b, c, d, e and 2 more move from n1 to n2: n1 was lost");
  }
}
