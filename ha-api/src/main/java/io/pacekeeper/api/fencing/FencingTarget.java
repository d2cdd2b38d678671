package io.pacekeeper.api.fencing;

import io.pacekeeper.api.Durations;
import io.pacekeeper.api.Names;
import java.time.Duration;
import java.util.Objects;

/**
 * The target of a fencing action.
 *
 * @param node the node whose host is the target
 * @param port the device's name for that host, such as an outlet or a virtual machine. By default
 *     the name of the node.
 * @param timeout the timeout of the call. Later results are ignored.
 */
public record FencingTarget(String node, String port, Duration timeout) {
  public FencingTarget {
    Names.requireValid("node", node);
    Objects.requireNonNull(port, "port");
    if (!timeout.isPositive()) {
      throw new IllegalArgumentException(
          "the timeout of a fencing device must be longer than zero, but it is "
              + Durations.format(timeout));
    }
  }
}
