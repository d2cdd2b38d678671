package io.pacekeeper.simulator.primary;

import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * A random scenario: a promotable service {@code db} with the default settings, and a fault that
 * makes it fail.
 *
 * @param seconds for a {@code PATIENT} check, the time until it fails; for an {@code INTERMITTENT}
 *     check, the time between its failures
 * @param infinity whether the primary sets its score to INFINITY
 * @param starts how many seconds the start takes on each node
 * @param address whether the primary has to run on the same node as the service {@code address}
 * @param victim the service that fails: {@code db}, {@code address}, or {@code index}, which is the
 *     second member of the group with {@code db}
 * @param onlyAsPrimary whether an affected instance fails only as the primary, and not as a replica
 * @param lossAfter the seconds from the first failure until the node that {@code loss} selects is
 *     killed
 * @param ending what happens after the fault has ended
 */
record Draw(
    int replicas,
    Check check,
    int seconds,
    Link link,
    Scores scores,
    boolean infinity,
    List<Integer> starts,
    boolean address,
    String victim,
    Scope scope,
    Shape shape,
    boolean onlyAsPrimary,
    Loss loss,
    int lossAfter,
    Ending ending) {
  static final int INTERVAL = 5;
  static final int TIMEOUT = 20;

  /**
   * How an affected instance fails:
   *
   * <ul>
   *   <li>{@code INSTANT}: its check fails at once.
   *   <li>{@code PATIENT}: its check fails some time after each start.
   *   <li>{@code HANGING}: its check hangs.
   *   <li>{@code INTERMITTENT}: its check fails periodically.
   *   <li>{@code NO_START}: its start fails.
   * </ul>
   */
  enum Check {
    INSTANT,
    PATIENT,
    HANGING,
    INTERMITTENT,
    NO_START
  }

  /** Whether a replica's check also needs a primary, or a working primary, in order to pass. */
  enum Link {
    NONE,
    A_PRIMARY,
    A_WORKING_PRIMARY
  }

  /**
   * The promotion scores of the instances. A score is the number of entries that an instance has.
   *
   * <ul>
   *   <li>{@code NONE}: the instances report no scores.
   *   <li>{@code EQUAL}: all have the same, fixed score.
   *   <li>{@code MOVING}: the primary writes, and the replicas catch up when it stops writing.
   *   <li>{@code LAGGING}: the primary writes, and the replicas stay some entries behind.
   *   <li>{@code APART}: the scores are fixed, but not equal.
   * </ul>
   */
  enum Scores {
    NONE,
    EQUAL,
    MOVING,
    LAGGING,
    APART
  }

  /** Which nodes the fault affects. */
  enum Scope {
    PRIMARY,
    PRIMARY_AND_A_REPLICA,
    PRIMARY_AFTER_A_SHARED_CAUSE,
    ALL_FOR_TWO_HOURS,
    ALL_FOR_20_SECONDS
  }

  /**
   * How {@code db} is declared. With {@code PINNED}, a constraint with the score INFINITY prefers
   * node1 as the primary. With {@code CONFINED}, constraints forbid a primary on any node but
   * node1.
   */
  enum Shape {
    PLAIN,
    GROUP,
    TWO_PRIMARIES,
    PINNED,
    CONFINED
  }

  /** Which instance's node is killed while the primary is failing. */
  enum Loss {
    NONE,
    REPLICA,
    PRIMARY
  }

  /** How the primary's node, or every node, goes down after the fault has ended. */
  enum Departure {
    NONE,
    CRASH,
    SHUTDOWN,
    STANDBY,
    CRASH_OF_ALL,
    SHUTDOWN_OF_ALL
  }

  /**
   * The last phase of a scenario: a replica falls behind, and then nodes go down.
   *
   * @param flaky whether, before the nodes go down, a check of the primary or of the service {@code
   *     address} fails every two minutes
   * @param after the seconds from the last failure until the nodes go down, up to a day
   * @param gap the seconds between the restarts of two nodes; the last primary restarts last
   */
  record Ending(Departure departure, boolean flaky, int after, int gap) {}

  static Draw of(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    int replicas = any(random, 2, 3, 3, 4);
    int start = any(random, 0, 1, 1, 15, 15, 40);
    Check check =
        any(
            random,
            Check.INSTANT,
            Check.INSTANT,
            Check.INSTANT,
            Check.PATIENT,
            Check.PATIENT,
            Check.HANGING,
            Check.INTERMITTENT,
            Check.NO_START);
    int seconds =
        switch (check) {
          case PATIENT -> any(random, 30, 90, 90, 200, 300);
          case INTERMITTENT -> any(random, 45, 120, 230);
          default -> 0;
        };
    Link link = any(random, Link.NONE, Link.NONE, Link.A_PRIMARY, Link.A_WORKING_PRIMARY);
    boolean address = any(random, true, false, false);
    Scope scope =
        any(
            random,
            Scope.PRIMARY,
            Scope.PRIMARY,
            Scope.PRIMARY,
            Scope.PRIMARY,
            Scope.PRIMARY_AND_A_REPLICA,
            Scope.PRIMARY_AFTER_A_SHARED_CAUSE,
            Scope.ALL_FOR_TWO_HOURS,
            Scope.ALL_FOR_TWO_HOURS,
            Scope.ALL_FOR_20_SECONDS);
    Scores scores = any(random, Scores.values());
    boolean infinity = any(random, true, true, false);
    List<Integer> starts =
        IntStream.range(0, replicas)
            .mapToObj(node -> start + any(random, 0, 0, start / 2))
            .toList();
    String victim = address ? any(random, "db", "db", "address") : "db";
    Shape shape =
        any(
            random,
            Shape.PLAIN,
            Shape.PLAIN,
            Shape.PLAIN,
            Shape.PLAIN,
            Shape.GROUP,
            Shape.GROUP,
            Shape.TWO_PRIMARIES,
            Shape.TWO_PRIMARIES,
            Shape.PINNED,
            Shape.CONFINED);
    if (shape == Shape.TWO_PRIMARIES && (replicas == 2 || address)) {
      shape = Shape.PLAIN;
    }
    if (shape == Shape.GROUP && victim.equals("db")) {
      victim = any(random, "db", "index");
    }
    int spares = replicas - (shape == Shape.TWO_PRIMARIES ? 2 : 1);
    if (scope == Scope.PRIMARY_AND_A_REPLICA && spares < 2) {
      scope = Scope.PRIMARY;
    }
    boolean onlyAsPrimary =
        any(random, true, false, false, false)
            && check != Check.NO_START
            && !victim.equals("address");
    Loss loss = any(random, Loss.NONE, Loss.NONE, Loss.NONE, Loss.REPLICA, Loss.PRIMARY);
    if (scope != Scope.PRIMARY || (loss == Loss.REPLICA && spares < 2)) {
      loss = Loss.NONE;
    }
    return new Draw(
        replicas,
        check,
        seconds,
        link,
        scores,
        infinity,
        starts,
        address,
        victim,
        scope,
        shape,
        onlyAsPrimary,
        loss,
        any(random, 0, 10, 40, 70, 100),
        new Ending(
            any(random, Departure.values()),
            any(random, true, false),
            any(random, 5, 30, 100, 200, 400, 400, 900, any(random, 1800, 3600, 10_800, 86_000)),
            any(random, 5, 5, 60, 400)));
  }

  @SafeVarargs
  private static <T> T any(SplittableRandom random, T... choices) {
    return choices[random.nextInt(choices.length)];
  }

  int primaries() {
    return shape == Shape.TWO_PRIMARIES ? 2 : 1;
  }

  int longestStart() {
    return Collections.max(starts);
  }

  /** Returns whether the primary keeps writing entries in this scenario. */
  boolean writes() {
    return scores == Scores.MOVING || scores == Scores.LAGGING;
  }

  /** Returns the seconds from one failure of an affected instance to its next. */
  int cycle() {
    return longestStart() + INTERVAL + (check == Check.HANGING ? TIMEOUT : seconds);
  }

  /** Returns the seconds after the first failure within which a working replica must take over. */
  int bound() {
    return (scope == Scope.PRIMARY_AND_A_REPLICA ? 4 : 1) * (180 + 3 * cycle());
  }
}
