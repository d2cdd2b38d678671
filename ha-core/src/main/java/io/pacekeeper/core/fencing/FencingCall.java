package io.pacekeeper.core.fencing;

import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.api.fencing.FencingTarget;
import java.time.Duration;
import java.util.List;

/**
 * One call of a fencing device. The answer carries the whole call, so that the answer cannot be
 * mistaken for the answer to another call.
 *
 * @param id the number of the call in the calling JVM
 * @param device the device's id
 * @param action the requested action
 * @param node the node whose host is to be fenced
 * @param incarnation the id that {@code node} got when it joined the cluster; each join gets a new
 *     id
 * @param port the name by which the device knows the host, such as an outlet number
 * @param timeout how long the call may take; after that time its result is unknown
 * @param level the ids of all devices that must succeed to confirm the death, including {@code
 *     device}
 */
public record FencingCall(
    long id,
    String device,
    FencingAction action,
    String node,
    String incarnation,
    String port,
    Duration timeout,
    List<String> level) {
  public FencingCall {
    level = List.copyOf(level);
  }

  /**
   * Returns the argument for the device's method: the node, the name by which the device knows its
   * host, and the timeout.
   */
  public FencingTarget target() {
    return new FencingTarget(node, port, timeout);
  }
}
