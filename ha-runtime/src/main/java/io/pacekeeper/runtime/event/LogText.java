package io.pacekeeper.runtime.event;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.internal.FailureBan;
import java.util.Locale;

/**
 * Words an event for the application's log, whose readers need not know the terms of the cluster.
 */
final class LogText {
  private LogText() {}

  static String of(ClusterEvent event) {
    if (event instanceof ClusterEvent.Joined joined) {
      return joined.node() + " joined the cluster";
    } else if (event instanceof ClusterEvent.DcElected elected) {
      return elected.node() + " now decides where services and jobs run";
    } else if (event instanceof ClusterEvent.TransitionOrdered ordered) {
      return "the cluster has decided: " + ordered.summary();
    } else if (event instanceof ClusterEvent.NodeUnclean unclean) {
      return unclean.node()
          + " has lost contact, and its services may still run: "
          + unclean.reason();
    } else if (event instanceof ClusterEvent.NodeFenced fenced) {
      return fenced.node()
          + (fenced.by().equals(ClusterEvent.NodeFenced.BY_LEASE)
              ? " has lost its lease"
              : " is confirmed dead by " + fenced.by());
    } else if (event instanceof ClusterEvent.FencingRequested requested) {
      return "%s is to be fenced (%s): %s"
          .formatted(requested.node(), requested.action(), requested.reason());
    } else if (event instanceof ClusterEvent.OperationFailed failed) {
      return "%s failed on %s: %s: %s%s"
          .formatted(
              failed.resource(),
              failed.node(),
              failed.operation().name().toLowerCase(Locale.ROOT),
              failed.reason(),
              count(failed.reason(), failed.failcount()));
    }
    return event.describe();
  }

  private static String count(String reason, int failures) {
    if (FailureBan.follows(reason, failures)) {
      return "; " + FailureBan.effect(reason, failures);
    } else if (failures >= Score.INFINITY) {
      return "; the node is now avoided";
    }
    return failures > 1 ? " (" + failures + " failures on this node)" : "";
  }
}
