package io.pacekeeper.testkit.sickness;

import static java.time.Duration.ofSeconds;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.testkit.junit.TestCluster;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A cluster with several services that can fall sick. It counts what their recovery costs. */
final class Shop implements AutoCloseable {
  /**
   * Ailments such as {@code check db node1}, {@code start db node1} or {@code hang db node1}. With
   * {@code stall} the check fails 90 s after each start, and with {@code report} the start reports
   * a failure.
   */
  final Set<String> ailments = ConcurrentHashMap.newKeySet();

  /** The nodes on which the copy of db fails its checks only while it is the primary. */
  final Set<String> sickAsPrimary = ConcurrentHashMap.newKeySet();

  /** The seconds that a start takes if it is not one, by keys such as {@code db node1}. */
  final Map<String, Integer> startSeconds = new ConcurrentHashMap<>();

  /** The entries of the copy of db on each node. A copy without entries sets no score. */
  final Map<String, Integer> entries = new ConcurrentHashMap<>();

  /** The nodes to which the role of the primary has gone, in order. */
  final List<String> failovers = new CopyOnWriteArrayList<>();

  final Multiset<String> stops = ConcurrentHashMultiset.create();
  final TestCluster cluster;

  /** Whether a primary sets the score INFINITY, as the manual teaches. */
  volatile boolean primaryScoresInfinity = true;

  /** Whether the check of a replica fails while no primary works, as a check of its link does. */
  volatile boolean replicasCheckTheirLink;

  volatile boolean demotionResetsScore;

  private final Set<String> promoted = ConcurrentHashMap.newKeySet();
  private final Set<String> failsOnce = ConcurrentHashMap.newKeySet();
  private final Map<String, String> places = new ConcurrentHashMap<>();
  private Function<Services, List<Resource.Builder>> release = on -> List.of();

  Shop(int nodes) {
    cluster = TestCluster.inMemory(nodes);
  }

  /** Makes the services of one node. Each start takes a second, and checks run every 5 s. */
  final class Services {
    private final String node;

    private Services(String node) {
      this.node = node;
    }

    Resource.Builder single(String id) {
      return unchecked(id).monitor(ofSeconds(5), ofSeconds(20));
    }

    Resource.Builder unchecked(String id) {
      return Resource.of(id, () -> new Agent(id, node));
    }

    Resource.Builder db() {
      return single("db")
          .promotable(clone -> clone.interleave(true))
          .monitor(ofSeconds(4), ofSeconds(20), OnFail.RESTART, Role.PROMOTED);
    }

    Resource.Builder dbBeside(String leader) {
      return db().colocate(leader, Score.INFINITY, Role.PROMOTED, Role.STARTED);
    }

    Resource.Builder follower(String id, String leader) {
      return single(id).colocate(leader, Score.INFINITY).after(leader);
    }
  }

  Shop withEntries(int... counts) {
    for (int i = 0; i < counts.length; i++) {
      entries.put(cluster.nodes().get(i), counts[i]);
    }
    return this;
  }

  /** Starts the nodes, lets them work for 90 s, and begins to count. */
  Shop start(Function<Services, List<Resource.Builder>> services) {
    release = services;
    Iterator<String> names = cluster.nodes().iterator();
    cluster.start(node ->
        services.apply(new Services(names.next())).forEach(one -> node.resource(one.build())));
    pass(90);
    resetCounts();
    return this;
  }

  void restart(String name) {
    cluster.restart(
        name, node -> release.apply(new Services(name)).forEach(one -> node.resource(one.build())));
  }

  String addNode() {
    String name = "node" + (cluster.nodes().size() + 1);
    return cluster.addNode(
        node -> release.apply(new Services(name)).forEach(one -> node.resource(one.build())));
  }

  void resetCounts() {
    failovers.clear();
    stops.clear();
  }

  void pass(int seconds) {
    cluster.advance(ofSeconds(seconds));
  }

  /** Gives all nodes an ailment such as {@code check db}. */
  void everywhere(String ailment) {
    cluster.nodes().forEach(node -> ailments.add(ailment + " " + node));
  }

  /** Fails one check of a service where it runs, or of the primary. */
  void failOneCheck(String id) {
    failOneCheck(id, placeOf(id));
  }

  void failOneCheck(String id, String node) {
    failsOnce.add(id + " " + node);
  }

  /** Returns where a single service has last started, or the last primary's node. */
  String placeOf(String id) {
    return Objects.requireNonNull(places.get(id), id);
  }

  boolean hasPrimary() {
    return !promoted.isEmpty();
  }

  ClusterStatus status() {
    return cluster.node("node3").status();
  }

  private final class Agent implements ResourceAgent {
    private final String id;
    private final String node;
    private volatile @Nullable Activation activation;
    private volatile long startedNanos;

    Agent(String id, String node) {
      this.id = id;
      this.node = node;
    }

    @Override
    public void start(Activation given) throws InterruptedException {
      activation = given;
      given.timer().pause(ofSeconds(startSeconds.getOrDefault(id + " " + node, 1)));
      if (has("start")) {
        throw new IllegalStateException("no database");
      }
      startedNanos = given.timer().nanoTime();
      if (has("report")) {
        given.failed("no primary to follow");
      }
      if (id.equals("db")) {
        score(given);
      } else {
        arrive();
      }
    }

    @Override
    public void promote(Activation given) {
      promoted.add(node);
      if (primaryScoresInfinity && entries.containsKey(node)) {
        given.promotionScore(Score.INFINITY);
      }
      if (arrive()) {
        failovers.add(node);
      }
    }

    @Override
    public void demote() {
      promoted.remove(node);
      if (demotionResetsScore) {
        score(Objects.requireNonNull(activation));
      }
    }

    @Override
    public void stop() {
      stops.add(id);
    }

    @Override
    public boolean monitor() throws InterruptedException {
      Activation current = Objects.requireNonNull(activation);
      while (has("hang")) {
        current.timer().pause(Duration.ofSeconds(1));
      }
      boolean primary = id.equals("db") && promoted.contains(node);
      if (id.equals("db") && !primary) {
        score(current);
      }
      boolean lostLink =
          replicasCheckTheirLink
              && id.equals("db")
              && !primary
              && promoted.stream().allMatch(one -> ailments.contains("check db " + one));
      boolean stalls =
          has("stall") && current.timer().nanoTime() - startedNanos >= ofSeconds(90).toNanos();
      return !failsOnce.remove(id + " " + node)
          && !lostLink
          && !stalls
          && !has("check")
          && !(primary && sickAsPrimary.contains(node));
    }

    private void score(Activation current) {
      Integer count = entries.get(node);
      if (count != null) {
        current.promotionScore(count);
      }
    }

    /** Returns whether the service comes from another node. */
    private boolean arrive() {
      return !node.equals(places.put(id, node));
    }

    private boolean has(String ailment) {
      return ailments.contains(ailment + " " + id + " " + node);
    }
  }

  @Override
  public void close() {
    ailments.clear();
    cluster.close();
  }
}
