package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClusterEvent.MoveCause;
import io.pacekeeper.api.ClusterEvent.ResourcesMoved;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.admin.Change;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.core.status.ClusterHistory;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A move's reason is what happened, in the same words in the event, the history and the status. */
class ReasonsOfMovesTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final MemoryWorld world = new MemoryWorld(Duration.ofSeconds(30));
  @AutoClose private final TestCluster cluster = new TestCluster(3, world);
  private final ClusterAdmin ann = cluster.admin().as("ann");
  private final ClusterAdmin bob = cluster.admin().as("bob");
  private final List<ResourcesMoved> moves = new CopyOnWriteArrayList<>();

  /** What fails, such as "start ledger node1". */
  private final Set<String> failing = ConcurrentHashMap.newKeySet();

  private Resource.Builder service(String id) {
    return Resource.whileOpen(
        id,
        activation -> {
          String node = Objects.requireNonNull(TurnThreads.current()).node();
          failIfAsked("start " + id + " " + node);
          return () -> failIfAsked("stop " + id + " " + node);
        });
  }

  private void failIfAsked(String operation) throws IOException {
    if (failing.contains(operation)) {
      throw new IOException("no disk");
    }
  }

  private void start(Resource.Builder... services) {
    cluster.start(node -> {
      node.lease(Duration.ofSeconds(5)); // Ends before the session.
      Stream.of(services).forEach(one -> node.resource(one.build()));
      node.listener(event -> {
        if (event instanceof ResourcesMoved moved) {
          moves.add(moved);
        }
      });
    });
    cluster.advance(MINUTE);
  }

  private void startGroupWithDependent() {
    start(
        service("database").group("shop", 1),
        service("web").group("shop", 2),
        service("reports").colocate("web", Score.INFINITY).after("web"));
  }

  private void apply(Change change) {
    change.apply();
    cluster.advance(MINUTE);
  }

  private void applyWhateverComesOfIt(Change change) {
    var outcome = change.applyAsync().toCompletableFuture();
    cluster.await(outcome::isDone);
    cluster.advance(MINUTE);
  }

  private List<String> history() {
    return world.view().history().events().stream().map(ClusterHistory.Event::text).toList();
  }

  private void assertLastMove(String name, String from, MoveCause cause, String reason) {
    ResourcesMoved last =
        moves.stream().filter(one -> one.resources().contains(name)).toList().getLast();
    assertThat(last.reason()).isEqualTo(reason);
    assertThat(last.cause()).isEqualTo(cause);
    assertThat(last.from()).isEqualTo(from);
    String entry =
        history().stream().filter(text -> text.startsWith(name + " moves ")).toList().getLast();
    assertThat(entry).endsWith(": " + reason);
    assertThat(world.view().status().resources())
        .flatExtracting(resource -> resource.active())
        .anyMatch(activity -> activity.node().equals(last.to()) && entry.equals(activity.reason()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"crash", "pause", "cutOff"})
  void aNodeThatIsNotTheDcIsLostWhateverItsSessionSays(String fault) {
    start(service("ledger"));
    apply(ann.move("ledger", "node2"));

    switch (fault) {
      case "crash" -> cluster.crash("node2");
      case "pause" -> cluster.pause("node2");
      default -> cluster.cutOff("node2");
    }
    cluster.advance(MINUTE);

    assertLastMove("ledger", "node2", MoveCause.NODE_LOST, "node2 was lost");
  }

  @Test
  void aNodeThatHasStoppedAServiceForItsLeaseCountsAsLost() {
    start(service("ledger"));
    apply(ann.move("ledger", "node2"));

    cluster.cutOff("node2");
    cluster.await(() -> cluster.activeOn("ledger").isEmpty());
    cluster.reconnect("node2");
    cluster.advance(MINUTE);

    assertLastMove(
        "ledger", "node2", MoveCause.NODE_LOST, "node2 could not renew its lease in time");
  }

  @Test
  void aLostDcTakesAGroupAndItsDependentAlong() {
    startGroupWithDependent();

    cluster.crash("node1");
    cluster.advance(MINUTE);

    for (String name : List.of("database", "web", "reports")) {
      assertLastMove(name, "node1", MoveCause.NODE_LOST, "node1 was lost");
    }
  }

  @Test
  void aNodeThatIsBackBeforeItsServiceStartsWasStillLost() {
    start(service("ledger").avoids("node3"));
    apply(ann.move("ledger", "node2"));
    apply(ann.standby("node1"));
    cluster.crash("node2");
    cluster.advance(MINUTE);
    apply(ann.ban("ledger", "node2"));
    cluster.restart("node2");
    cluster.advance(MINUTE);

    apply(bob.endStandby("node1").ofEverybody());

    assertLastMove(
        "ledger",
        "node2",
        MoveCause.NODE_LOST,
        "node2 was lost, and bob ended the standby of node1");
  }

  @Test
  void aFailoverCountsOnceIfItsFirstStartFails() {
    start(service("ledger"));
    apply(ann.move("ledger", "node2"));
    failing.add("start ledger node1");

    cluster.crash("node2");
    cluster.advance(MINUTE);

    assertLastMove(
        "ledger",
        "node2",
        MoveCause.FAILURE,
        "node2 was lost, and the start of ledger failed on node1");
    assertThat(moves).filteredOn(one -> one.cause() == MoveCause.NODE_LOST).hasSize(1);
  }

  @Test
  void aMoveWhoseStartFailsSaysWhoAskedAndWhatFailed() {
    start(service("search"));
    apply(bob.move("search", "node2"));
    apply(bob.move("search", "node3"));
    failing.add("start search node2");

    applyWhateverComesOfIt(ann.move("search", "node2"));

    String reason = "ann asked to move search to node2, but the start of search failed on node2";
    assertLastMove("search", "node3", MoveCause.FAILURE, reason);
    assertThat(world.view().explain("search").summary()).contains("The reason then: " + reason);
    assertThat(history()).noneMatch(text -> text.contains("score"));
  }

  @Test
  void aDependentMovesForTheRequestThatMovesItsGroup() {
    startGroupWithDependent();

    apply(ann.move("shop", "node3"));

    for (String name : List.of("database", "web", "reports")) {
      assertLastMove(name, "node1", MoveCause.PLACEMENT, "ann asked to move shop to node3");
    }
  }

  @Test
  void aGroupMovesOnForTheFailedStartOfItsDependent() {
    startGroupWithDependent();
    apply(ann.move("shop", "node2"));
    failing.add("start reports node3");

    applyWhateverComesOfIt(ann.move("shop", "node3"));

    String failure = "the start of reports failed on node3";
    assertLastMove("database", "node3", MoveCause.FAILURE, failure);
    assertLastMove(
        "reports", "node2", MoveCause.FAILURE, "ann asked to move shop to node3, but " + failure);
  }

  @Test
  void aStopThatHaltsItsNodeIsPartOfTheReason() {
    start(service("mail"));
    apply(bob.move("mail", "node2"));
    failing.add("stop mail node2");

    var outcome = ann.move("mail", "node3").sticky().applyAsync().toCompletableFuture();
    assertThatThrownBy(() -> cluster.await(() -> false)).hasMessageContaining("halted its JVM");
    failing.clear();
    cluster.await(outcome::isDone);
    cluster.advance(MINUTE);

    assertThat(moves.getLast().cause()).isEqualTo(MoveCause.NODE_LOST);
    assertThat(moves.getLast().reason())
        .startsWith("ann asked to move mail to node3")
        .endsWith("node2 was lost");
  }

  @Test
  void aStandbyAndItsEndNameWhoAsked() {
    start(service("ledger").prefers("node1", Score.INFINITY));

    apply(ann.standby("node1"));
    assertLastMove("ledger", "node1", MoveCause.PLACEMENT, "ann put node1 in standby");

    apply(bob.endStandby("node1").ofEverybody());
    assertLastMove("ledger", "node2", MoveCause.PLACEMENT, "bob ended the standby of node1");
  }

  @Test
  void aBanAndItsEndNameWhoAsked() {
    start(service("ledger").prefers("node1", Score.INFINITY));

    apply(ann.ban("ledger", "node1"));
    assertLastMove("ledger", "node1", MoveCause.PLACEMENT, "ann banned ledger from node1");

    apply(bob.clear("ledger"));
    assertLastMove(
        "ledger", "node2", MoveCause.PLACEMENT, "bob ended the ban of ledger from node1");
  }

  @Test
  void theExpiryOfARequestIsAReason() {
    start(service("ledger").prefers("node1", 1000));
    Duration length = Duration.ofSeconds(30);
    Function<Change, String> reasonAfter =
        change -> {
          apply(change);
          return moves.getLast().reason();
        };

    assertThat(reasonAfter.apply(ann.standby("node1").lasting(length)))
        .isEqualTo("ann's standby of node1 expired");
    assertThat(reasonAfter.apply(ann.ban("ledger", "node1").lasting(length)))
        .isEqualTo("ann's ban of ledger from node1 expired");
    assertThat(reasonAfter.apply(ann.move("ledger", "node3").sticky(length)))
        .isEqualTo("ann's move of ledger to node3 expired");
  }

  @Test
  void aDisableThatHasExpiredIsNotTheReasonOfTheNextMove() {
    startGroupWithDependent();
    apply(ann.disable("shop").lasting(MINUTE.multipliedBy(3)));
    apply(bob.standby("node1"));

    cluster.advance(MINUTE.multipliedBy(2));

    String reason = "ann's disable of shop expired, and bob put node1 in standby";
    assertLastMove("database", "node1", MoveCause.PLACEMENT, reason);
    assertLastMove("reports", "node1", MoveCause.PLACEMENT, reason);
  }

  @Test
  void aNodeThatIsLostAfterAStopCausesNoFailover() {
    start(service("ledger"));
    apply(ann.move("ledger", "node2"));
    apply(ann.disable("ledger"));
    cluster.crash("node2");
    cluster.advance(MINUTE);

    apply(bob.enable("ledger").ofEverybody());

    assertLastMove("ledger", "node2", MoveCause.PLACEMENT, "bob enabled ledger");
  }

  @Test
  void onlyTheShardThatWasMovedNamesTheRequest() {
    start(service("tenant").shards(6));
    String from = String.valueOf(world.view().explain("tenant:0").assignedTo());
    String to = from.equals("node3") ? "node2" : "node3";
    moves.clear();

    apply(ann.move("tenant:0", to).sticky());

    assertLastMove("tenant:0", from, MoveCause.PLACEMENT, "ann asked to move tenant:0 to " + to);
    assertThat(moves)
        .filteredOn(one -> one.reason().contains("ann"))
        .flatExtracting(ResourcesMoved::resources)
        .containsExactly("tenant:0");
  }

  @Test
  void anAddressFollowsTheSwitchoverOfItsPrimary() {
    ResourceAgent idle =
        new ResourceAgent() {
          @Override
          public void start(Activation activation) {}

          @Override
          public void stop() {}

          @Override
          public void promote(Activation activation) {}
        };
    start(
        Resource.of("db", () -> idle).promotable(clone -> {}),
        service("address").colocate("db", Score.INFINITY, Role.STARTED, Role.PROMOTED));
    String from = cluster.awaitPrimary("db");
    String to = from.equals("node3") ? "node2" : "node3";

    apply(ann.switchover("db", to));

    assertLastMove(
        "address", from, MoveCause.PLACEMENT, "ann asked to move the primary of db to " + to);
  }

  @Test
  void anOldFailureOfADependentDoesNotExplainAMove() {
    start(
        service("ledger").prefers("node2", 1000).avoids("node3"),
        service("reports").colocate("ledger", Score.INFINITY));
    failing.add("start reports node1");
    cluster.crash("node2");
    cluster.advance(MINUTE.multipliedBy(5));

    cluster.restart("node2");
    cluster.advance(MINUTE);

    assertThat(moves)
        .filteredOn(one -> one.resources().contains("ledger"))
        .last()
        .extracting(ResourcesMoved::cause)
        .isEqualTo(MoveCause.PLACEMENT);
  }

  @Test
  void aScoreIsTheReasonIfNothingElseIs() {
    start(service("ledger").prefers("node2", 1000));
    apply(ann.standby("node2"));
    cluster.crash("node2");
    apply(ann.endStandby("node2"));

    cluster.restart("node2");
    cluster.advance(MINUTE);

    assertLastMove("ledger", "node1", MoveCause.PLACEMENT, "node2 has a higher score");
  }
}
