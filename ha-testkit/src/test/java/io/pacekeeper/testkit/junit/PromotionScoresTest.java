package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.api.ClusterStatus.Health;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A promotion follows the score that an instance has now, not the score before its restart. */
@Tag("slow")
class PromotionScoresTest {
  @AutoClose private final TestCluster cluster = TestCluster.inMemory(3);
  private final List<String> promotions = new CopyOnWriteArrayList<>();
  private final Map<String, Activation> instances = new ConcurrentHashMap<>();

  /** The score that the next start sets, by resource and node. Default 100. */
  private final Map<String, Integer> scores = new ConcurrentHashMap<>();

  private volatile Runnable onPromotion = () -> {};

  /** Knows how far it is only at the end of its start. */
  private final class Replica implements ResourceAgent {
    private final String name;

    Replica(String name) {
      this.name = name;
    }

    @Override
    public void start(Activation activation) throws InterruptedException {
      instances.put(name, activation);
      activation.publish("address", name);
      activation.timer().pause(ofSeconds(5));
      activation.promotionScore(scores.getOrDefault(name, 100));
    }

    @Override
    public void promote(Activation activation) {
      promotions.add(name);
      activation.publish("writes", "here");
      onPromotion.run();
    }

    @Override
    public void stop() {}
  }

  private Resource.Builder replica(String id, String node) {
    return Resource.of(id, () -> new Replica(id + "@" + node))
        .promotable(clone -> {})
        .monitor(ofSeconds(2), ofSeconds(5))
        .monitor(ofSeconds(1), ofSeconds(5), OnFail.RESTART, Role.PROMOTED);
  }

  private String start(Function<String, List<Resource.Builder>> resources) {
    Iterator<String> names = cluster.nodes().iterator();
    cluster.start(node -> resources.apply(names.next()).forEach(one -> node.resource(one.build())));
    cluster.advance(ofSeconds(30));
    promotions.clear();
    return cluster.awaitPrimary("db");
  }

  private void restartWithScore(String primary, int score) {
    scores.put("db@" + primary, score);
    cluster.failMonitor("db", primary);
    cluster.advance(ofSeconds(30));
    cluster.assertAtMostOneActive("db");
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 0, 99})
  void aRestartedPrimaryWithALowerScoreGivesWayAtOnce(int score) {
    String first = start(node -> List.of(replica("db", node)));

    restartWithScore(first, score);

    assertThat(promotions).hasSize(1).doesNotContain("db@" + first);
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 101})
  void aRestartedPrimaryThatKeepsItsScoreKeepsItsRole(int score) {
    String first = start(node -> List.of(replica("db", node)));

    restartWithScore(first, score);

    assertThat(promotions).containsExactly("db@" + first);
  }

  @Test
  void aPrimaryThatHasRestartedInPlaceIsAWholeReplicaAfterItsDemotion() {
    String first = start(node -> List.of(replica("db", node)));
    restartWithScore(first, 100);
    assertThat(seenFromElsewhere(first).published()).containsOnlyKeys("address", "writes");

    cluster.admin().switchover("db").apply();
    cluster.advance(ofSeconds(3));

    assertThat(cluster.node(first).role("db")).contains(Role.UNPROMOTED);
    assertThat(instances.get("db@" + first).isValid()).isTrue();
    assertThat(seenFromElsewhere(first).published()).containsOnlyKeys("address");
  }

  private ActiveInstance seenFromElsewhere(String node) {
    return cluster.node(node.equals("node1") ? "node2" : "node1").locateAll("db").stream()
        .filter(one -> one.node().equals(node))
        .findAny()
        .orElseThrow();
  }

  @Test
  void aRestartedPrimaryWinsATie() {
    scores.put("db@node2", 1000);
    start(node -> List.of(replica("db", node)));

    restartWithScore("node2", 100);

    assertThat(promotions).containsExactly("db@node2");
  }

  @Test
  void aLowerScoreThatIsStillTheBestIsPromotedAgain() {
    scores.put("db@node2", 300);
    start(node -> List.of(replica("db", node)));

    restartWithScore("node2", 200);

    assertThat(promotions).containsExactly("db@node2");
  }

  @Test
  void aPreferenceForItsNodeDoesNotOutweighAScoreBelowZero() {
    start(node -> List.of(replica("db", node).prefers("node2", 1000, Role.PROMOTED)));

    restartWithScore("node2", -1);

    assertThat(promotions).hasSize(1).doesNotContain("db@node2");
  }

  @Test
  void theServiceBesideThePrimaryStartsOnlyBesideTheNextPrimary() {
    List<String> writers = new CopyOnWriteArrayList<>();
    String first =
        start(node ->
            List.of(
                replica("db", node),
                Resource.whileOpen(
                        "writer",
                        activation -> {
                          writers.add(node);
                          return () -> {};
                        })
                    .colocate("db", Score.INFINITY, Role.STARTED, Role.PROMOTED)
                    .afterPromotion("db")));
    writers.clear();

    restartWithScore(first, -1);

    assertThat(writers).containsExactly(cluster.awaitPrimaryMove("db", first));
  }

  @Test
  void noMemberOfAGroupIsPromotedBesideAnEmptyMember() {
    String first =
        start(node ->
            List.of(replica("proxy", node).group("all", 0), replica("db", node).group("all", 1)));
    scores.put("db@" + first, -1);

    cluster.failMonitor("proxy", first);
    cluster.advance(ofSeconds(30));

    String next = cluster.awaitPrimaryMove("db", first);
    assertThat(promotions).containsExactly("proxy@" + next, "db@" + next);
  }

  @Test
  void anOrderedPromotionDoesNotBeginOnceTheScoreIsBelowZero() {
    String first =
        start(node ->
            List.of(replica("proxy", node).group("all", 0), replica("db", node).group("all", 1)));
    onPromotion =
        () -> {
          onPromotion = () -> {};
          instances.get("db@" + first).promotionScore(-1);
        };

    cluster.failMonitor("proxy", first);
    cluster.advance(ofSeconds(30));

    assertThat(promotions).startsWith("proxy@" + first).doesNotContain("db@" + first);
    assertThat(cluster.awaitPrimary("db")).isNotEqualTo(first);
  }

  @Test
  void copiesThatAreAllEmptyWaitForAScore() {
    cluster.nodes().forEach(node -> scores.put("db@" + node, -1));
    Iterator<String> names = cluster.nodes().iterator();
    cluster.start(node -> node.resource(replica("db", names.next()).build()));
    cluster.advance(ofSeconds(30));
    assertThat(promotions).isEmpty();
    assertThat(cluster.node("node1").status().health()).isEqualTo(Health.FAILED);

    instances.get("db@node3").promotionScore(0);

    assertThat(cluster.awaitPrimary("db")).isEqualTo("node3");
  }
}
