package io.pacekeeper.core.fencing;

import io.pacekeeper.api.fencing.FencingAction;
import io.pacekeeper.api.fencing.FencingTarget;
import java.time.Duration;
import java.util.List;

/**
 * One call of a fencing device. The answer repeats the whole call, so that it cannot be mistaken
 * for that of another.
 *
 * @param id the number of the call in the JVM that makes it
 * @param device which device
 * @param action the requested action
 * @param node the node whose host is to be fenced
 * @param incarnation the incarnation that is to end
 * @param port the name of the host at the device
 * @param timeout how long it may take; then its result is unknown
 * @param level the devices that confirm the node's death together, including this one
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

  /** Creates the call of a device that is a level by itself. */
  public FencingCall(
      long id,
      String device,
      FencingAction action,
      String node,
      String incarnation,
      String port,
      Duration timeout) {
    this(id, device, action, node, incarnation, port, timeout, List.of(device));
  }

  /** Returns what the device gets to know. */
  public FencingTarget target() {
    return new FencingTarget(node, port, timeout);
  }
}
