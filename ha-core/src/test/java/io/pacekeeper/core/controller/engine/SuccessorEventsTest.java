package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.engine.TinyCluster.Node;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingDocument;
import io.pacekeeper.core.document.FencingDocument.Confirmation;
import io.pacekeeper.core.document.FencingDocument.Means;
import io.pacekeeper.core.document.HistoryDocument;
import io.pacekeeper.core.document.LeaseDocument.State;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The next DC tells of nodes what the former one could not, such as its own end, and nothing else.
 */
class SuccessorEventsTest {
  private static final ResourceDefinition A = ResourceDefinition.ofDefaults("a");

  private final TinyCluster cluster = new TinyCluster();

  @BeforeEach
  void fourNodesOfWhichTheFirstIsDc() {
    List.of("n1", "n2", "n3", "n4").forEach(name -> cluster.join(name, A));
    cluster.pass(Duration.ofSeconds(3));
    assertThat(cluster.term().node()).isEqualTo("n1");
    assertThat(told("n1")).containsExactly("n2 online", "n3 online", "n4 online");
  }

  /** Returns what a node has said of others since it was asked last. */
  private List<String> told(String name) {
    List<ClusterEvent> events = cluster.node(name).events;
    List<String> told = events.stream().map(SuccessorEventsTest::brief).toList();
    events.clear();
    return told.stream().filter(text -> !text.isEmpty()).toList();
  }

  private static String brief(ClusterEvent event) {
    if (event instanceof ClusterEvent.NodeOnline online) {
      return online.node() + " online";
    } else if (event instanceof ClusterEvent.NodeOffline offline) {
      return offline.node() + " offline";
    } else if (event instanceof ClusterEvent.NodeUnclean unclean) {
      return unclean.node() + " unclean";
    } else if (event instanceof ClusterEvent.NodeFenced fenced) {
      return fenced.node() + " fenced by " + fenced.by();
    }
    return "";
  }

  /** The process is killed, and its companion says so. */
  private void killWithCompanion(String name) {
    Node node = cluster.node(name);
    node.kill();
    String incarnation = cluster.lease(name).incarnation();
    cluster.write(DocumentKey.lease(name), cluster.lease(name).with(State.DEAD));
    cluster.write(
        DocumentKey.fencing(name),
        new FencingDocument(
            List.of(new Confirmation(incarnation, Means.COMPANION, "companion", Instant.EPOCH))));
    node.expireSession();
  }

  private static final String BY_COMPANION = " fenced by its companion, which saw its process gone";
  private static final String BY_LEASE = " fenced by its lease, which ended";

  @Test
  void theDeathOfTheDcThatItsCompanionConfirms() {
    killWithCompanion("n1");
    cluster.pass(Duration.ofSeconds(3));
    assertThat(told("n2")).containsExactly("n1" + BY_COMPANION);
    assertThat(told("n3")).isEmpty();
    assertThat(cluster.read(DocumentKey.HISTORY, HistoryDocument.class).entries())
        .extracting(HistoryDocument.Entry::text)
        .filteredOn(text -> text.startsWith("n1 is confirmed dead"))
        .hasSize(1);
  }

  @Test
  void theDeathOfTheDcWhoseLeaseExpires() {
    cluster.node("n1").kill();
    cluster.node("n1").expireSession();
    cluster.pass(Duration.ofSeconds(12));
    assertThat(told("n2")).containsExactly("n1" + BY_LEASE);
  }

  @Test
  void theDcThatLeaves() {
    cluster.node("n1").tell(new Input.LeaveRequested("stopped"));
    cluster.pass(Duration.ofSeconds(3));
    assertThat(cluster.node("n1").finished).isEqualTo("stopped");
    assertThat(told("n2")).containsExactly("n1 offline");
  }

  @Test
  void nodesThatDieTogetherWithTheDc() {
    for (String name : List.of("n1", "n2", "n3")) {
      killWithCompanion(name);
    }
    cluster.pass(Duration.ofSeconds(3));
    assertThat(told("n4"))
        .containsExactly("n1" + BY_COMPANION, "n2" + BY_COMPANION, "n3" + BY_COMPANION);
  }

  @Test
  void theDeathOfTwoDcsOfWhichTheSecondDidNotGetToTellOfTheFirst() {
    cluster.node("n2").fate =
        transaction -> {
          boolean elects =
              transaction.steps().stream().anyMatch(s -> s.key().equals(DocumentKey.TERM));
          return elects ? Fate.DONE_AND_KILLED : Fate.DONE;
        };
    killWithCompanion("n1");
    cluster.settle();
    assertThat(cluster.term().node()).isEqualTo("n2");
    killWithCompanion("n2");
    cluster.pass(Duration.ofSeconds(3));
    assertThat(told("n3")).containsExactly("n1" + BY_COMPANION, "n2" + BY_COMPANION);
  }

  @Test
  void whatTheFormerDcHasToldIsNotToldAgain() {
    killWithCompanion("n4");
    cluster.node("n3").tell(new Input.LeaveRequested("stopped"));
    cluster.pass(Duration.ofSeconds(3));
    assertThat(told("n1")).containsExactly("n4" + BY_COMPANION, "n3 offline");
    killWithCompanion("n1");
    cluster.pass(Duration.ofSeconds(3));
    assertThat(told("n2")).containsExactly("n1" + BY_COMPANION);
  }

  @Test
  void aNodeThatJoinsWhileThereIsNoDc() {
    cluster.node("n1").kill();
    cluster.join("n5", A);
    cluster.pass(Duration.ofSeconds(12));
    assertThat(told("n2")).containsExactlyInAnyOrder("n1" + BY_LEASE, "n5 online");
  }

  @Test
  void aDcThatIsBackBeforeTheNextOneDecides() {
    cluster.node("n2").paused = true;
    cluster.node("n3").paused = true;
    cluster.node("n4").paused = true;
    killWithCompanion("n1");
    cluster.join("n1", A);
    cluster.settle();
    List.of("n2", "n3", "n4").forEach(name -> cluster.node(name).paused = false);
    cluster.pass(Duration.ofSeconds(3));
    assertThat(told(cluster.term().node())).containsExactly("n1" + BY_COMPANION, "n1 online");
  }

  @Test
  void aSessionThatIsBegunAnewChangesNothing() {
    cluster.node("n1").paused = true;
    cluster.node("n3").beginSession();
    cluster.settle();
    killWithCompanion("n1");
    cluster.pass(Duration.ofSeconds(3));
    assertThat(told("n2")).containsExactly("n1" + BY_COMPANION);
  }
}
