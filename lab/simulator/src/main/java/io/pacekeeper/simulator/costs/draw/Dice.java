package io.pacekeeper.simulator.costs.draw;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Turns a seed into a {@link Draw}. A choice that is listed twice is twice as likely. Draw a new
 * feature last, so that a seed keeps the rest of its cluster.
 */
final class Dice {
  /** The value of {@code Score.INFINITY}. The comparison draws without a build of the product. */
  private static final int INFINITY = 1_000_000;

  /**
   * A repeated incident begins for the last time within so many seconds, which leaves time to
   * recover.
   */
  private static final int REPEATS_FOR = 1100;

  private final SplittableRandom random;
  private final List<Integer> entries = new ArrayList<>();
  private final List<Service> services = new ArrayList<>();
  private final List<Incident> incidents = new ArrayList<>();

  Dice(long seed) {
    random = new SplittableRandom(seed);
  }

  Draw draw() {
    int nodes = any(2, 3, 3, 3, 4);
    boolean device = oneIn(3);
    for (int i = 0; i < nodes; i++) {
      entries.add(any(1000, 1000, 1000, 990, 900, 10));
    }
    for (int i = any(2, 3, 3, 4, 5); i > 0; i--) {
      services.add(service());
    }
    incidents.add(incident(random.nextInt(10, 20)));
    if (oneIn(3)) {
      incidents.add(incident(laterSecond()));
    }
    Scoring scoring = scoring();
    Runs runs = new Runs(any(5, 20, 40), oneIn(2));
    if (oneIn(3)) {
      addJob();
    }
    return new Draw(
        List.copyOf(entries), device, List.copyOf(services), scoring, runs, List.copyOf(incidents));
  }

  private Service service() {
    boolean hasPrimary = services.stream().anyMatch(service -> service.shape() == Shape.PRIMARY);
    Shape primary = hasPrimary ? Shape.SINGLE : Shape.PRIMARY;
    Shape shape =
        any(Shape.SINGLE, Shape.SINGLE, Shape.SINGLE, Shape.CLONE, Shape.SHARDS, primary, primary);
    Service other = services.isEmpty() ? null : anyService();
    Tie tie = other == null ? Tie.NONE : tie(shape, other);
    String node =
        shape == Shape.SINGLE && tie != Tie.GROUP && oneIn(4)
            ? "node" + random.nextInt(1, entries.size() + 1)
            : null;
    int score = any(100, 100, INFINITY);
    return new Service(
        nextId(),
        shape,
        tie,
        tie == Tie.NONE ? null : other,
        node == null ? null : new Service.Preference(node, score),
        any(5, 10, 10));
  }

  private Tie tie(Shape shape, Service other) {
    if (other.shape() == Shape.SHARDS) {
      return Tie.NONE;
    }
    if (shape == Shape.SINGLE && other.shape() == Shape.SINGLE) {
      return any(Tie.NONE, Tie.BESIDE, other.tie() == Tie.NONE ? Tie.GROUP : Tie.BESIDE, Tie.APART);
    }
    boolean fitsBeside =
        (shape != Shape.CLONE && shape != Shape.SHARDS) || other.shape() == Shape.CLONE;
    return fitsBeside ? any(Tie.NONE, Tie.BESIDE, Tie.BESIDE) : Tie.NONE;
  }

  private Incident incident(int at) {
    Cause cause =
        any(
            any(Cause.CHECK, Cause.CHECK, Cause.CHECK, Cause.START, Cause.START, Cause.HANG),
            any(
                Cause.CHECK,
                Cause.START,
                Cause.HANG,
                Cause.CRASH,
                Cause.LOST_HOST,
                Cause.SHUTDOWN,
                Cause.CUT,
                Cause.OUTAGE,
                Cause.STANDBY,
                Cause.ROLLOUT));
    Service victim = anyService();
    boolean repeats = breaks(cause) && oneIn(3);
    boolean all = cause.isOfService() ? oneIn(2) : cause == Cause.OUTAGE || cause == Cause.ROLLOUT;
    Incident.Timing timing = timing(cause, at, repeats);
    boolean hasOneNode = victim.shape() == Shape.SINGLE || victim.shape() == Shape.PRIMARY;
    Service anchor = cause.isOfService() && hasOneNode ? victim : anyService();
    boolean away = (!cause.isOfService() || victim.shape() != Shape.SINGLE) && oneIn(4);
    Incident.Where one = away ? Incident.Where.ANOTHER_NODE : Incident.Where.ANCHORS_NODE;
    boolean deaf = cause == Cause.HANG && oneIn(2);
    return new Incident(
        deaf ? Cause.DEAF_HANG : cause, victim, all ? Incident.Where.ALL : one, anchor, timing);
  }

  /**
   * A service that breaks stays broken until its restart, so even an incident of 0 s has an effect.
   */
  private static boolean breaks(Cause cause) {
    return cause == Cause.CHECK || cause == Cause.START;
  }

  private Incident.Timing timing(Cause cause, int at, boolean repeats) {
    int brief = breaks(cause) ? any(0, 8, 20, 40, 55) : any(8, 20, 40, 55);
    if (repeats) {
      int period = any(90, 240, 400);
      return new Incident.Timing(
          at, cause == Cause.START ? 15 : 0, period, REPEATS_FOR / period + 1);
    }
    return Incident.Timing.once(
        at,
        switch (cause) {
          case CRASH -> 5;
          case ROLLOUT -> 20;
          default -> any(brief, any(120, 420, 900));
        });
  }

  private Scoring scoring() {
    Scoring scoring = any(Scoring.INFINITY, Scoring.INFINITY, Scoring.ENTRIES, Scoring.NONE);
    // Without scores the cluster cannot know which copy is behind, so no copy is.
    if (scoring == Scoring.NONE || oneIn(8)) {
      Collections.fill(entries, 0);
    } else if (oneIn(6)) {
      entries.set(random.nextInt(entries.size()), 0);
    }
    return scoring;
  }

  private void addJob() {
    Service other = anyService();
    Tie tie = oneIn(3) ? Tie.NONE : tie(Shape.JOB, other);
    Service job = new Service(nextId(), Shape.JOB, tie, tie == Tie.NONE ? null : other, null, 0);
    services.add(job);
    if (incidents.size() == 1 && oneIn(2)) {
      Cause cause =
          any(Cause.RUN, Cause.RUN, Cause.CRASH, Cause.SHUTDOWN, Cause.CUT, Cause.STANDBY);
      Incident.Where where =
          cause == Cause.RUN && oneIn(2) ? Incident.Where.ALL : Incident.Where.ANCHORS_NODE;
      incidents.add(new Incident(cause, job, where, job, timing(cause, laterSecond(), false)));
    }
  }

  /** Returns a time during the recovery from the first incident, or after it. */
  private int laterSecond() {
    return any(random.nextInt(20, 80), random.nextInt(120, 600));
  }

  private String nextId() {
    return Character.toString('a' + services.size());
  }

  private Service anyService() {
    return services.get(random.nextInt(services.size()));
  }

  private boolean oneIn(int cases) {
    return random.nextInt(cases) == 0;
  }

  @SafeVarargs
  private <T> T any(T... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
