package io.pacekeeper.simulator.costs.draw;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Something that goes wrong during a play. An incident names its node by a role, such as "a's
 * node", so that it means the same on two builds that place the services differently.
 *
 * @param victim the service that fails, if the cause lies in a service
 * @param anchor the service whose node {@code where} speaks of
 */
public record Incident(Cause cause, Service victim, Where where, Service anchor, Timing timing) {
  private static final String ITSELF = " of itself";
  private static final String NEEDED = " of what it needs";
  private static final String FOLLOWER = " of its follower";
  private static final String UNRELATED = " of another service";

  /** The nodes that an incident hits. */
  public enum Where {
    ALL,
    ANCHORS_NODE,
    ANOTHER_NODE
  }

  /**
   * The seconds of an incident: it begins {@code at}, lasts for {@code length}, and comes back
   * after each {@code period}.
   */
  public record Timing(int at, int length, int period, int times) {
    public static Timing once(int at, int length) {
      return new Timing(at, length, Draw.SECONDS, 1);
    }

    public int end() {
      return at + (times - 1) * period + length;
    }

    public double lastBegin(double now) {
      return now < at
          ? Double.NEGATIVE_INFINITY
          : at + period * Math.min(times - 1, Math.floor((now - at) / period));
    }

    public boolean lasts(double now) {
      return now < lastBegin(now) + length;
    }
  }

  /**
   * Describes the incident without names and numbers, as in "check of what it needs on all".
   *
   * @param payer the service from which the victim is seen, or null for the cost of a node
   */
  public String kind(@Nullable Service payer) {
    return kind(
        cause, payer == null ? "" : victimSeenFrom(payer), where == Where.ALL, timing.times > 1);
  }

  private static String kind(Cause cause, String victim, boolean all, boolean repeats) {
    if (!cause.isOfService()) {
      return cause.toString();
    }
    return (cause.isHang() ? Cause.HANG : cause)
        + victim
        + (all ? " on all" : " on one")
        + (repeats ? ", now and then" : "");
  }

  /** Returns each text that {@link #kind(Service)} can return. */
  public static Set<String> kinds() {
    Set<String> kinds = new TreeSet<>();
    for (Cause cause : Cause.values()) {
      for (String victim : List.of("", ITSELF, NEEDED, FOLLOWER, UNRELATED)) {
        for (boolean all : List.of(true, false)) {
          kinds.add(kind(cause, victim, all, false));
          kinds.add(kind(cause, victim, all, true));
        }
      }
    }
    return kinds;
  }

  private String victimSeenFrom(Service payer) {
    if (victim.equals(payer)) {
      return ITSELF;
    }
    if (payer.isOrNeeds(victim)) {
      return NEEDED;
    }
    return victim.isOrNeeds(payer) ? FOLLOWER : UNRELATED;
  }

  @Override
  public String toString() {
    String nodes =
        switch (where) {
          case ALL -> " on all";
          case ANCHORS_NODE -> " on " + anchor.id() + "'s node";
          case ANOTHER_NODE -> " not on " + anchor.id() + "'s node";
        };
    return "at "
        + timing.at
        + " "
        + cause
        + (cause.isOfService() ? " of " + victim.id() : "")
        + nodes
        + " for "
        + timing.length
        + " s"
        + (timing.times > 1 ? " every " + timing.period + " s" : "");
  }
}
