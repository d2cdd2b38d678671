package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.admin.Change;
import io.pacekeeper.api.admin.ClusterAdmin;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The promoted role moves to another instance, and no instance stops for that. */
@Tag("slow")
class SwitchoverTest {
  private static final Duration LONG = Duration.ofSeconds(70);

  @AutoClose private final TestCluster cluster = TestCluster.inMemory(3);
  private final ClusterAdmin admin = cluster.admin();
  private final Map<String, Activation> instances = new ConcurrentHashMap<>();
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private volatile Consumer<String> onCall = call -> {};
  private volatile boolean scoresFollowRoles;

  private final class Database implements ResourceAgent {
    private final String node;
    private Activation own;
    private boolean promoted;

    Database(String node) {
      this.node = node;
    }

    @Override
    public void start(Activation activation) {
      own = activation;
      instances.put(node, own);
      called("start");
    }

    @Override
    public void promote(Activation activation) {
      called("promote");
      promoted = true;
    }

    @Override
    public void demote() {
      promoted = false;
      called("demote");
    }

    @Override
    public boolean monitor() {
      if (scoresFollowRoles) {
        own.promotionScore(promoted ? 1000 : 100);
      }
      return true;
    }

    @Override
    public void stop() {
      called("stop");
    }

    private void called(String operation) {
      String call = operation + " " + own.resource() + " " + node;
      calls.add(call);
      onCall.accept(call);
    }
  }

  private Resource.Builder database(String node, String id) {
    return Resource.of(id, () -> new Database(node)).promotable(clone -> {});
  }

  private static Resource.Builder address() {
    return Resource.whileOpen("address", activation -> () -> {})
        .colocate("db", Score.INFINITY, Role.STARTED, Role.PROMOTED)
        .afterPromotion("db");
  }

  /** Starts the cluster with node1 promoted. */
  private void start(Function<String, List<Resource.Builder>> resources) {
    Iterator<String> names = List.of("node1", "node2", "node3").iterator();
    cluster.start(node -> resources.apply(names.next()).forEach(one -> node.resource(one.build())));
    cluster.await(() -> instances.size() > 1);
    pass();
    admin.switchover("db", "node1").apply();
    pass();
    calls.clear();
  }

  private void pass() {
    cluster.advance(Duration.ofSeconds(scoresFollowRoles ? 5 : 2));
  }

  private void score(String node, int score) {
    instances.get(node).promotionScore(score);
    pass();
  }

  private List<String> promoted() {
    return cluster.nodes().stream()
        .filter(node -> cluster.node(node).role("db").equals(Optional.of(Role.PROMOTED)))
        .toList();
  }

  private void assertNoConstraintIsLeft() {
    assertThat(admin.clear("db").apply().changed()).as("a constraint was left").isFalse();
  }

  @Test
  void theRoleMovesWithWhatFollowsIt() {
    start(node -> List.of(database(node, "db"), address()));
    Change change = admin.switchover("db-clone", "node3");
    assertThat(change.preview()).anyMatch(line -> line.matches(".*Promote.*node3.*"));

    assertThat(change.apply().messages())
        .endsWith("db is promoted on node3", "now on node3: address");

    assertThat(promoted()).containsExactly("node3");
    assertNoConstraintIsLeft();
    pass();
    assertThat(calls).containsExactly("demote db node1", "promote db node3");
    assertThat(cluster.activeOn("address")).containsExactly("node3");
    assertThat(change.apply().changed()).isFalse();
  }

  @Test
  void scoresThatFollowTheRolesAtTheNextMonitorNeedNoConstraint() {
    scoresFollowRoles = true;
    start(node ->
        List.of(
            database(node, "db")
                .monitor(Duration.ofSeconds(4), LONG)
                .monitor(Duration.ofSeconds(3), LONG, OnFail.RESTART, Role.PROMOTED)));

    admin.switchover("db", "node2").apply();

    assertNoConstraintIsLeft();
    pass();
    assertThat(calls).containsExactly("demote db node1", "promote db node2");
  }

  @Test
  void ifTheScoresWouldTakeTheRoleBackAConstraintStays() {
    start(node -> List.of(database(node, "db")));
    score("node1", 100);
    score("node3", 50);

    assertThat(admin.switchover("db").applyAndWait(Duration.ofSeconds(2)).messages())
        .last()
        .asString()
        .contains("promoted on node3", "cli-prefer-db", "pk resource clear db");

    cluster.advance(LONG);
    assertThat(calls).containsExactly("demote db node1", "promote db node3");
    admin.switchover("db").apply();
    assertThat(promoted()).containsExactly("node1");
    assertNoConstraintIsLeft();
  }

  @Test
  void endlessStickinessDoesNotHoldTheRole() {
    start(node ->
        List.of(
            database(node, "db").stickiness(Score.INFINITY), address().stickiness(Score.INFINITY)));

    admin.switchover("db", "node2").apply();

    assertNoConstraintIsLeft();
    pass();
    assertThat(calls).containsExactly("demote db node1", "promote db node2");
    assertThat(cluster.activeOn("address")).containsExactly("node2");
  }

  @Test
  void anEndlessPreferenceDoesNotHoldTheRole() {
    start(node -> List.of(database(node, "db").prefers("node1", Score.INFINITY, Role.PROMOTED)));

    admin.switchover("db", "node2").apply();
    pass();

    assertThat(calls).containsExactly("demote db node1", "promote db node2");
  }

  @Test
  void aReplicaThatIsBehindIsRefused() {
    start(node -> List.of(database(node, "db")));
    score("node2", -1);
    score("node3", -1);

    assertThatThrownBy(admin.switchover("db", "node2")::apply)
        .isInstanceOf(ChangeRefusedException.class)
        .hasMessageContaining("below 0");
    assertThatThrownBy(admin.switchover("db")::apply).hasMessageContaining("any node but node1");
    assertThat(calls).isEmpty();
  }

  @Test
  void aStickySwitchoverWaitsForAReplicaThatComesBackBehind() {
    start(node -> List.of(database(node, "db")));
    admin.switchover("db", "node2").sticky().apply();
    cluster.crash("node2");
    cluster.await(() -> calls.contains("promote db node1"));
    calls.clear();
    onCall = call -> instances.get("node2").promotionScore(-1);

    cluster.restart("node2", node -> node.resource(database("node2", "db").build()));
    cluster.await(() -> !calls.isEmpty());
    pass();

    assertThat(calls).as("calls while the replica is behind").containsExactly("start db node2");
    onCall = call -> {};
    score("node2", 0);
    assertThat(promoted()).containsExactly("node2");
  }

  @Test
  void aFailedPromotionRestoresTheEarlierSwitchover() {
    start(node -> List.of(database(node, "db")));
    admin.switchover("db", "node3").sticky().apply();
    onCall =
        call -> {
          if (call.equals("promote db node2")) {
            throw new IllegalStateException("the disk is full");
          }
        };

    assertThatThrownBy(admin.switchover("db", "node2")::apply)
        .hasMessageContainingAll("the disk is full", "withdrawn");

    pass();
    assertThat(promoted()).containsExactly("node3");
    assertThat(admin.clear("db", "node3").apply().changed()).isTrue();
    assertNoConstraintIsLeft();
  }

  @Test
  void aStickySwitchoverCanEndByItself() {
    start(node -> List.of(database(node, "db").prefers("node1", 100, Role.PROMOTED)));

    admin.switchover("db", "node2").sticky(Duration.ofSeconds(3)).apply();

    pass();
    assertThat(promoted()).containsExactly("node2");
    pass();
    assertThat(promoted()).containsExactly("node1");
  }

  @Test
  void aGroupSwitchesOverInItsOrder() {
    start(node ->
        List.of(database(node, "disk").group("store", 1), database(node, "db").group("store", 2)));

    admin.switchover("db", "node2").apply();

    assertThat(calls)
        .containsExactly(
            "demote db node1", "demote disk node1", "promote disk node2", "promote db node2");
    assertNoConstraintIsLeft();
  }

  @Test
  void ofTwoPromotedInstancesOneGivesWay() {
    start(node ->
        List.of(
            Resource.of("db", () -> new Database(node))
                .promotable(clone -> clone.globallyUnique(true).promotedMax(2))));
    String third = promoted().contains("node2") ? "node3" : "node2";
    assertThatThrownBy(admin.switchover("db")::apply).hasMessageContaining("name a node");

    admin.switchover("db", third).apply();
    pass();

    assertThat(promoted()).hasSize(2).contains(third);
    assertThat(calls).hasSize(2);
  }

  @Test
  void ofTwoPrimariesTheFailingOneGivesWayUntilItIsCleared() {
    switchOverFromAFailingOneOfTwo();

    assertThat(promoted()).containsExactly("node2", "node3");

    admin.clear("db").apply();
    pass();

    assertNoConstraintIsLeft();
  }

  @Test
  void aSwitchoverTakesTheRoleBackToThePrimaryThatHadFailed() {
    switchOverFromAFailingOneOfTwo();

    admin.switchover("db", "node1").apply();
    pass();

    assertThat(promoted()).hasSize(2).contains("node1");
  }

  @Test
  void thePrimaryThatHadFailedStillTakesOverFromALostOne() {
    switchOverFromAFailingOneOfTwo();

    cluster.crash("node2");
    cluster.advance(LONG);

    assertThat(calls).contains("promote db node1");
  }

  private void switchOverFromAFailingOneOfTwo() {
    onCall =
        call ->
            instances.forEach(
                (node, own) -> own.promotionScore(10 - Integer.parseInt(node.substring(4))));
    start(node ->
        List.of(
            Resource.of("db", () -> new Database(node)).promotable(clone -> clone.promotedMax(2))));
    instances.get("node1").failed("no disk");
    cluster.advance(LONG);
    assertThat(promoted()).containsExactly("node1", "node2");

    admin.switchover("db", "node3").apply();
    cluster.advance(LONG);
    calls.clear();
  }

  @Test
  void aRefusalSaysWhatIsInTheWay() {
    start(node ->
        List.of(
            database(node, "db").avoids("node3").prefers("node2", -Score.INFINITY, Role.PROMOTED)));

    assertThatThrownBy(admin.switchover("db", "node3")::apply).hasMessageContaining("no instance");
    assertThatThrownBy(admin.switchover("db", "node2")::apply)
        .hasMessageContaining("location node2");
    assertThatThrownBy(admin.move("db", "node2")::apply).hasMessageContaining("--promoted");
    admin.resourceMaintenance("db").apply();
    assertThatThrownBy(admin.switchover("db")::apply).hasMessageContaining("maintenance");
    assertNoConstraintIsLeft();
  }

  @Test
  void aReleaseWaitsForTheEndOfAStickySwitchover() {
    start(node -> List.of(database(node, "db")));
    admin.switchover("db", "node2").sticky().apply();

    cluster.node("node2").release("db");
    pass();
    assertThat(promoted()).containsExactly("node2");

    admin.clear("db").apply();
    pass();
    assertThat(promoted()).hasSize(1).doesNotContain("node2");
  }
}
