package io.pacekeeper.core.document;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * JVMs have died while a service was starting.
 *
 * @param name the resource or instance
 * @param token the token of the last such start. No start is counted twice
 * @param deaths how many starts in a row have ended like this; 0 once that is forgiven
 * @param together how many starts were under way at the last death, including this one
 * @param node the node that died last
 * @param at when that was counted
 */
public record CrashedStart(
    String name, long token, int deaths, int together, String node, Instant at) {
  /** How many are stored. */
  public static final int LIMIT = 1000;

  private static final int SUSPECT_FROM = 2;
  private static final int HELD_FROM = 3;
  private static final Duration FIRST_DELAY = Duration.ofSeconds(30);
  private static final int MAX_DOUBLINGS = 4;

  /**
   * Returns whether it starts apart from others, so that the next death shows whose fault it is.
   */
  public boolean isSuspect() {
    return deaths >= SUSPECT_FROM;
  }

  /** Returns until when it is not started, or null if it may be. */
  public @Nullable Instant heldUntil(Instant now) {
    if (deaths < HELD_FROM || together > 1) {
      return null;
    }
    Duration delay = FIRST_DELAY.multipliedBy(1L << Math.min(deaths - HELD_FROM, MAX_DOUBLINGS));
    return isWithin(delay, now) ? at.plus(delay) : null;
  }

  /** Returns whether the last death is so recent. A time far ahead comes from a wrong clock. */
  public boolean isWithin(Duration time, Instant now) {
    return now.isAfter(at.minus(time)) && now.isBefore(at.plus(time));
  }

  public CrashedStart forgiven() {
    return new CrashedStart(name, token, 0, together, node, at);
  }

  /** Says why it is held back. */
  public String reason() {
    return "%s is held back on all nodes: %s JVMs in a row have died during its start, the last on %s"
        .formatted(name, deaths, node);
  }
}
