package io.pacekeeper.simulator.primary;

import static io.pacekeeper.simulator.primary.Draw.INTERVAL;
import static io.pacekeeper.simulator.primary.Draw.TIMEOUT;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.simulator.primary.Database.Part;
import io.pacekeeper.simulator.primary.Draw.Check;
import io.pacekeeper.simulator.primary.Draw.Link;
import io.pacekeeper.simulator.primary.Draw.Loss;
import io.pacekeeper.simulator.primary.Draw.Scope;
import io.pacekeeper.simulator.primary.Draw.Scores;
import io.pacekeeper.simulator.primary.Draw.Shape;
import io.pacekeeper.testkit.junit.TestCluster;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs a {@link Draw} on a test cluster, and checks each {@link Property}. It acts as an
 * administrator would: it reads the status, and follows the advice there.
 */
final class Incident {
  private static final int HOUR = 3_600;
  private static final Pattern MOVE =
      Pattern.compile("pk resource move (\\w+) (node\\d)( --promoted)?");

  private final Draw draw;
  private final TestCluster cluster;
  private final Database database;

  private Incident(Draw draw, TestCluster cluster, Consumer<String> trace) {
    this.draw = draw;
    this.cluster = cluster;
    this.database = new Database(draw, cluster.nodes(), trace);
  }

  /** Runs a scenario, and returns the properties that the cluster has violated. */
  static Set<Property> play(Draw draw, Consumer<String> trace) {
    try (TestCluster cluster = TestCluster.inMemory(draw.replicas())) {
      Incident incident = new Incident(draw, cluster, trace);
      incident.play();
      new Aftermath(incident, cluster, incident.database).play();
      Set<Property> violated = incident.database.violated();
      incident.database.heal();
      return violated;
    }
  }

  private void play() {
    Iterator<String> names = cluster.nodes().iterator();
    cluster.start(node -> declare(node, names.next()));
    advance(150);
    switch (draw.scope()) {
      case PRIMARY -> awaitTakeover(Set.of(first()));
      case PRIMARY_AND_A_REPLICA -> awaitTakeover(Set.of(first(), replicas().get(0)));
      case PRIMARY_AFTER_A_SHARED_CAUSE -> {
        shareACause(300);
        advance(400);
        awaitTakeover(Set.of(first()));
      }
      case ALL_FOR_20_SECONDS -> {
        // A short fault on all nodes should not change the primary. The exception is a replica with
        // more entries, which rightly takes over when the fault makes the primary restart.
        boolean isBest =
            replicas().stream().allMatch(node -> database.entries(node) <= leastOfPrimaries());
        shareACause(20);
        advance(120);
        // The cluster can tell that all nodes have the fault only if the replicas' checks fail too.
        // Otherwise the primary's node seems to be at fault, and a change is allowed.
        boolean ofChecks =
            !draw.victim().equals("address")
                && draw.check() != Check.NO_START
                && !draw.onlyAsPrimary();
        require(Property.NO_CHANGE, !ofChecks || !isBest || database.changes().isEmpty());
      }
      case ALL_FOR_TWO_HOURS -> {
        shareACause(2 * HOUR);
        // The limit on changes does not apply if two primaries are writing. While one restarts, the
        // other keeps writing, and the replicas copy those entries. They soon have more entries
        // than the restarting primary, and rightly replace it.
        boolean overtaken = draw.primaries() == 2 && draw.writes();
        for (int hour = 0; hour < 2 && !overtaken; hour++) {
          require(Property.FEW_CHANGES, changesIn(hour) <= 2L * draw.replicas() + 1);
        }
      }
    }
  }

  private int leastOfPrimaries() {
    return database.holders().stream().mapToInt(database::entries).min().orElseThrow();
  }

  private long changesIn(int hour) {
    return database.changes().stream().filter(at -> (int) (at / HOUR) == hour).count();
  }

  void declare(NodeBuilder<?> builder, String node) {
    Resource.Builder db = copy("db", node).startTimeout(ofMinutes(2));
    if (draw.address()) {
      builder.resource(monitored("address", node).build());
      db.colocate("address", Score.INFINITY, Role.PROMOTED, Role.STARTED);
    }
    switch (draw.shape()) {
      case GROUP -> {
        db.group("store", 1);
        builder.resource(copy("index", node).group("store", 2).build());
      }
      case PINNED -> db.prefers("node1", Score.INFINITY, Role.PROMOTED);
      case CONFINED ->
          cluster.nodes().stream()
              .skip(1)
              .forEach(other -> db.prefers(other, -Score.INFINITY, Role.PROMOTED));
      default -> {}
    }
    builder.resource(db.build());
  }

  private Resource.Builder copy(String id, String node) {
    return monitored(id, node)
        .monitor(ofSeconds(INTERVAL), ofSeconds(TIMEOUT), OnFail.RESTART, Role.PROMOTED)
        .promotable(clone -> clone.interleave(true).promotedMax(draw.primaries()));
  }

  private Resource.Builder monitored(String id, String node) {
    return Resource.of(id, () -> new PartAgent(database, new Part(id, node)))
        .monitor(ofSeconds(INTERVAL), ofSeconds(TIMEOUT));
  }

  private void shareACause(int seconds) {
    database.fallSick(Set.copyOf(cluster.nodes()));
    advance(seconds);
    database.heal();
    advance(60 + 2 * draw.longestStart() + TIMEOUT);
    require(Property.RECOVERY, database.primaries().size() == draw.primaries());
  }

  private void awaitTakeover(Set<String> sick) {
    String first = first();
    database.fallSick(sick);
    for (int waited = 0; database.firstFailure() == null && waited < 400; waited += INTERVAL) {
      advance(INTERVAL);
    }
    Double failed = database.firstFailure();
    if (failed == null) {
      // The primary has not failed at all. That is possible only if a replica with a higher score
      // took over before the fault could show.
      require(Property.TAKEOVER, hasTakenOver(sick));
      return;
    }
    double deadline = failed + draw.bound();
    boolean lossIsDue = draw.loss() != Loss.NONE;
    for (; database.now() < deadline; advance(INTERVAL)) {
      if (lossIsDue && database.now() - failed >= draw.lossAfter()) {
        lossIsDue = false;
        lose(draw.loss() == Loss.PRIMARY ? first : replicas().get(0));
      } else if (hasTakenOver(sick)) {
        advance(2 * INTERVAL);
        require(Property.ADVICE, !hasTakenOver(sick) || !MOVE.matcher(status()).find());
        return;
      } else if (!mustTakeOver(first, sick)
          && database.now() >= deadline - 60 - draw.cycle()
          && isAdvised(sick)) {
        return;
      }
    }
    // The deadline has passed without a takeover or advice. That is allowed only if the failures
    // are five minutes or more apart, because the cluster then treats each as an isolated failure.
    if (draw.cycle() < 300) {
      database.note(status());
      database.violate(mustTakeOver(first, sick) ? Property.TAKEOVER : Property.ADVICE);
    }
  }

  private void lose(String node) {
    database.lose(node);
    cluster.crash(node);
  }

  private boolean hasTakenOver(Set<String> sick) {
    return database.primaries().stream().filter(node -> !sick.contains(node)).count()
        == draw.primaries();
  }

  /**
   * Returns whether the cluster must replace the failing primary without an administrator. It must
   * do so in two cases:
   *
   * <ul>
   *   <li>The change loses no entries.
   *   <li>The primary fails too quickly to be of use, and the best replica never fails.
   * </ul>
   */
  private boolean mustTakeOver(String first, Set<String> sick) {
    // After a fault on all nodes, every node may already have failed as the primary. The cluster
    // then needs evidence that a replica would do better now. A replica's checks give no such
    // evidence if the fault shows only on a primary, or if they fail whenever "address" takes the
    // primary down. So no takeover is required. Simply trying another replica every five minutes
    // would change the primary twelve times an hour.
    boolean hadTurns =
        draw.scope() == Scope.PRIMARY_AFTER_A_SHARED_CAUSE
            && (draw.onlyAsPrimary()
                || (draw.victim().equals("address") && draw.link() != Link.NONE));
    // If "address" fails on a replica's node too, that replica cannot take over. With changing
    // scores, it may still look like the best replica, because the scores are one check old. The
    // cluster promotes only the best replica, so no takeover is required.
    boolean bestIsSick =
        draw.victim().equals("address") && sick.size() > 1 && draw.scores() == Scores.MOVING;
    if (draw.shape() == Shape.CONFINED || hadTurns || bestIsSick) {
      return false;
    }
    // With two affected nodes, the primary may have moved from one to the other.
    String present = database.holders().stream().filter(sick::contains).findFirst().orElse(first);
    boolean behind =
        (draw.scores() == Scores.LAGGING || draw.scores() == Scores.APART)
            && replicas().stream()
                .filter(node -> !sick.contains(node))
                .allMatch(node -> database.entries(node) < database.entries(present));
    return !behind
        || database.isLost(first)
        || (draw.link() == Link.NONE
            && draw.scope() == Scope.PRIMARY
            && !database.mayWork(present));
  }

  /**
   * Returns whether the status gives advice. If it advises a move, makes that move and checks that
   * a working replica takes over.
   */
  private boolean isAdvised(Set<String> sick) {
    String status = status();
    if (draw.shape() == Shape.CONFINED) {
      String remedy = database.isLost("node1") ? "start node1" : "location node[2-4]";
      return Pattern.compile(remedy).matcher(status).find() && !MOVE.matcher(status).find();
    }
    Matcher move = MOVE.matcher(status);
    if (!move.find()) {
      return false;
    }
    String to = move.group(2);
    if (sick.contains(to)) {
      // The status advises a move to a node that has the fault too. That is acceptable only if the
      // cluster cannot know better: either the fault shows only on a primary, or all replicas fail
      // alike because their checks need a primary.
      return (draw.link() != Link.NONE || draw.onlyAsPrimary()) && !database.holders().contains(to);
    }
    boolean loses =
        database.holders().stream()
            .filter(sick::contains)
            .anyMatch(node ->
                database.mayWork(node)
                    && database.entries(node) > database.entries(to) + 2 * INTERVAL);
    require(
        Property.ADVICE, !loses || draw.link() != Link.NONE || status.contains("accept the loss"));
    advance(4 * INTERVAL); // The administrator needs time to read and type.
    database.command(move.group());
    ClusterAdmin admin = cluster.admin();
    try {
      (move.group(3) == null ? admin.move(move.group(1), to) : admin.switchover(move.group(1), to))
          .applyAndWait(ofMinutes(3));
      advance(60);
      require(Property.ADVICE, hasTakenOver(sick));
    } catch (HaException refused) {
      database.note(String.valueOf(refused.getMessage()));
      database.violate(Property.ADVICE);
    }
    return true;
  }

  private String first() {
    return database.holders().get(0);
  }

  List<String> replicas() {
    List<String> holders = database.holders();
    return cluster.nodes().stream()
        .filter(node -> !holders.contains(node) && !database.isLost(node))
        .toList();
  }

  String status() {
    String living =
        cluster.nodes().stream().filter(node -> !database.isLost(node)).findFirst().orElseThrow();
    return cluster.node(living).status().toText();
  }

  void require(Property property, boolean holds) {
    if (!holds) {
      database.note(status());
      database.violate(property);
    }
  }

  void advance(int seconds) {
    for (int passed = 0; passed < seconds; passed += INTERVAL) {
      cluster.advance(ofSeconds(INTERVAL));
      database.write(INTERVAL);
    }
  }
}
