package io.pacekeeper.runtime.event;

import io.pacekeeper.api.AlertScript.Kind;
import io.pacekeeper.api.ClusterEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The description of an event for alert programs.
 *
 * @param kind the kind of the event
 * @param variables the environment variables that Pacemaker defines for this kind, by name; those
 *     that every alert has are added later
 */
record AlertMessage(Kind kind, Map<String, String> variables) {
  private static final String PREFIX = "CRM_alert_";

  /** Pacemaker's numbers for the results of operations: done, timed out, and failed. */
  private static final String DONE = "0";

  private static final String TIMED_OUT = "2";
  private static final String ERROR = "4";

  private static AlertMessage of(Kind kind, String node, String description) {
    AlertMessage alert = new AlertMessage(kind, new TreeMap<>());
    alert.put("kind", kind.name().toLowerCase(Locale.ROOT));
    alert.put("node", node);
    alert.put("desc", description);
    return alert;
  }

  private void put(String name, String value) {
    variables.put(PREFIX + name, value);
  }

  /** Converts events to messages. It must receive all events in order. */
  static final class Maker {
    /** The nodes that are known to be lost. */
    private final Set<String> lost = new HashSet<>();

    /** Returns the messages for an event, often none. */
    List<AlertMessage> alerts(ClusterEvent event) {
      List<AlertMessage> alerts = new ArrayList<>();
      if (event instanceof ClusterEvent.NodeOnline online) {
        lost.remove(online.node());
        alerts.add(of(Kind.NODE, online.node(), "member"));
      } else if (event instanceof ClusterEvent.DcElected) {
        lost.clear(); // Another DC may have told of their return.
      } else if (event instanceof ClusterEvent.NodeUnclean unclean) {
        addLost(unclean.node(), alerts);
      } else if (event instanceof ClusterEvent.NodeOffline offline) {
        addLost(offline.node(), alerts);
      } else if (event instanceof ClusterEvent.NodeFenced fenced) {
        addLost(fenced.node(), alerts);
        alerts.add(fencing(fenced.node(), "fence", "0", event));
      } else if (event instanceof ClusterEvent.FencingAttemptFailed failed) {
        alerts.add(fencing(failed.node(), failed.action(), "1", event));
      } else if (event instanceof ClusterEvent.FencingFailed failed) {
        alerts.add(fencing(failed.node(), "fence", "1", event));
      } else if (event instanceof ClusterEvent.ResourceStarted started) {
        alerts.add(done(started.node(), started.resource(), "start", started.took()));
      } else if (event instanceof ClusterEvent.ResourceStopped stopped) {
        alerts.add(done(stopped.node(), stopped.resource(), "stop", stopped.took()));
      } else if (event instanceof ClusterEvent.OperationFailed failed) {
        alerts.add(failed(failed));
      } else if (event instanceof ClusterEvent.JobFailed run) {
        alerts.add(failure(resource(run.node(), run.job(), "run", run.describe()), run.timedOut()));
      }
      return alerts;
    }

    private void addLost(String node, List<AlertMessage> alerts) {
      if (lost.add(node)) {
        alerts.add(of(Kind.NODE, node, "lost"));
      }
    }

    private static AlertMessage fencing(String node, String task, String rc, ClusterEvent event) {
      AlertMessage alert = of(Kind.FENCING, node, event.describe());
      alert.put("task", task);
      alert.put("rc", rc);
      return alert;
    }

    private static AlertMessage done(String node, String resource, String task, Duration took) {
      AlertMessage alert = resource(node, resource, task, "ok");
      alert.put("interval", "0");
      alert.put("rc", "0");
      alert.put("status", DONE);
      alert.put("exec_time", Long.toString(took.toMillis()));
      return alert;
    }

    private static AlertMessage failed(ClusterEvent.OperationFailed failed) {
      String task = failed.operation().name().toLowerCase(Locale.ROOT);
      return failure(
          resource(failed.node(), failed.resource(), task, failed.reason()), failed.timedOut());
    }

    private static AlertMessage failure(AlertMessage alert, boolean timedOut) {
      alert.put("rc", "1");
      alert.put("status", timedOut ? TIMED_OUT : ERROR);
      return alert;
    }

    private static AlertMessage resource(
        String node, String resource, String task, String description) {
      AlertMessage alert = of(Kind.RESOURCE, node, description);
      alert.put("rsc", resource);
      alert.put("task", task);
      alert.put("target_rc", "0");
      return alert;
    }
  }
}
