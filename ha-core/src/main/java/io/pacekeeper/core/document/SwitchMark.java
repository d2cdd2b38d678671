package io.pacekeeper.core.document;

import io.pacekeeper.api.Durations;
import java.time.Duration;

/**
 * Says that a device may be switching the host of a node. The caller stores the mark before a call,
 * and removes the mark afterwards. Meanwhile the node does not join, and nobody else calls a device
 * for it. Neither a confirmation nor a withdrawal removes the mark, because neither stops a device.
 *
 * <p>See {@code docs/decisions/0010-fencing-devices.md}.
 *
 * @param incarnation the incarnation that is being fenced
 * @param by the node that calls
 * @param process the id of the caller's JVM
 * @param number tells the marks of that JVM apart
 * @param lasts how long after it has first read the mark a reader can be sure that the calls are
 *     over
 */
public record SwitchMark(
    String incarnation, String by, String process, long number, Duration lasts) {
  public SwitchMark {
    lasts = Durations.atMostTenYears(lasts);
  }

  /** Returns the warning for a caller that has ended, or is silent, before its calls are over. */
  public static Problem abandoned(String by, String node) {
    return Problem.of(
        "%s has not finished the fencing of %s, so the host of %2$s may be off".formatted(by, node),
        "check its power");
  }
}
