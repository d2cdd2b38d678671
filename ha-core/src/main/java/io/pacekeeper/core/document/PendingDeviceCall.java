package io.pacekeeper.core.document;

import io.pacekeeper.api.Durations;
import java.time.Duration;

/**
 * A call of a fencing device that may be powering the host of a node off or on. The node that calls
 * the device stores this record as a mark before the call, and removes it afterwards. While the
 * mark exists, the node being fenced does not join, and no other node calls a device for it. For
 * example, if node3 restarts while a slow power switch is still working, node3 waits instead of
 * starting services on a host that is about to lose power.
 *
 * <p>The mark stays even if the node is confirmed dead or the request to fence it is withdrawn,
 * because the device may still be working.
 *
 * <p>If the calling node is lost, it cannot remove the mark, so the other nodes wait for the
 * duration {@code lasts}. The DC then repeats the call, unless the node being fenced is confirmed
 * dead or has returned.
 *
 * <p>A caller of version 0.7.0 or older stores no mark, so a node can join during its call.
 *
 * <p>See {@code docs/design/fencing.md}.
 *
 * @param incarnation the id that the node being fenced got when it joined the cluster
 * @param by the node that calls the device
 * @param process the id of the caller's JVM
 * @param number distinguishes this mark from others that the same JVM has stored
 * @param lasts how long a reader must wait, from its first read of the mark, to be sure that the
 *     calls are over
 */
public record PendingDeviceCall(
    String incarnation, String by, String process, long number, Duration lasts) {
  public PendingDeviceCall {
    lasts = Durations.atMostTenYears(lasts);
  }

  /**
   * Returns the warning that a host may have been left powered off, because the node {@code by}
   * ended or fell silent before its calls of the fencing devices were over.
   */
  public static Problem abandoned(String by, String node) {
    return Problem.of(
        "%s has not finished the fencing of %s, so the host of %2$s may be off".formatted(by, node),
        "check its power");
  }

  /** Returns the warning that a device has not switched a host on again. */
  public static Problem unfinished(String device, String node) {
    return Problem.of(
        "the device %s has not finished the reboot of %s, so its host may be off"
            .formatted(device, node),
        "check its power");
  }
}
