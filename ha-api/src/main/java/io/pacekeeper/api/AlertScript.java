package io.pacekeeper.api;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A program that runs when something happens in the cluster. It works with Pacemaker's alert
 * agents: its environment describes the event, in variables such as {@code CRM_alert_kind} and
 * {@code CRM_alert_node}.
 *
 * <pre>{@code
 * AlertScript.of("/usr/local/bin/page-operator")
 *     .only(AlertScript.Kind.FENCING)
 *     .recipient("operator@example.com");
 * }</pre>
 *
 * <p>For an event of a resource, the program runs on that resource's node. For other events, it
 * runs on the DC. If the DC itself is lost, the next DC reports that loss. Alerts can only be
 * declared in code, so that write access to the cluster's store is not enough to run programs on
 * its hosts.
 *
 * <p>The cluster never waits for the program, and only logs a failure. At most 200 alerts are
 * queued; beyond that, the oldest is dropped. The program gets no standard input, and its output is
 * discarded.
 *
 * <p>The environment contains {@code PACEKEEPER_cluster}, {@code PACEKEEPER_node} (the node on
 * which the program runs), and these variables:
 *
 * <ul>
 *   <li>{@code CRM_alert_kind}: {@code node}, {@code fencing} or {@code resource}. There are no
 *       alerts for node attributes.
 *   <li>{@code CRM_alert_node}: the node that the event is about.
 *   <li>{@code CRM_alert_desc}: {@code member}, {@code lost}, {@code ok} or a reason.
 *   <li>{@code CRM_alert_task} and {@code CRM_alert_rc}, for fencing and resources: the operation,
 *       and its result as 0 or 1. For the failed run of a job, the operation is {@code run}.
 *   <li>{@code CRM_alert_rsc} and {@code CRM_alert_exec_time}, for resources: the id, and the
 *       duration in milliseconds.
 *   <li>{@code CRM_alert_status}, for resources: 0 for done, 2 for timed out, and 4 for failed.
 *   <li>{@code CRM_alert_target_rc} and {@code CRM_alert_interval}, for resources: always 0.
 *   <li>{@code CRM_alert_recipient} and {@code CRM_alert_version}: the recipient, and the version
 *       of Pacekeeper.
 *   <li>{@code CRM_alert_node_sequence}: a number that grows with each alert on this node.
 *   <li>{@code CRM_alert_timestamp}, {@code CRM_alert_timestamp_epoch} and {@code
 *       CRM_alert_timestamp_usec}: the time of day, the seconds since 1970, and the microseconds.
 * </ul>
 *
 * @param command the absolute path of the program, and its arguments, which no shell interprets
 * @param kinds the kinds of events for which the program runs
 * @param recipient the value of {@code CRM_alert_recipient}; may be empty
 * @param timeout the time after which the program and the processes that it started are killed
 * @param environment additional environment variables
 */
public record AlertScript(
    List<String> command,
    Set<Kind> kinds,
    String recipient,
    Duration timeout,
    SortedMap<String, String> environment) {
  /** The default timeout: 30 seconds, as in Pacemaker. */
  public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

  /** The kind of an event; {@code CRM_alert_kind} has it in lower case. */
  public enum Kind {
    /** A node joined or was lost. Only the DC runs these alerts. */
    NODE,
    /** A node was fenced, or could not be fenced. Only the DC runs these alerts. */
    FENCING,
    /**
     * A resource was started or stopped, one of its operations failed, or {@linkplain
     * ClusterEvent.JobFailed a job's run did}. The resource's node runs these alerts.
     */
    RESOURCE
  }

  public AlertScript {
    command = List.copyOf(command);
    if (command.isEmpty() || !Path.of(command.get(0)).isAbsolute()) {
      throw new IllegalArgumentException(
          "an alert needs the absolute path of a program, but has "
              + (command.isEmpty() ? "none" : command.get(0)));
    }
    if (kinds.isEmpty()) {
      throw new IllegalArgumentException("an alert needs at least one kind of event");
    }
    if (!timeout.isPositive()) {
      throw new IllegalArgumentException(
          "the timeout of an alert must be longer than zero, but it is "
              + Durations.format(timeout));
    }
    timeout = Durations.atMostTenYears(timeout);
    kinds = Collections.unmodifiableSet(EnumSet.copyOf(kinds));
    environment = Collections.unmodifiableSortedMap(new TreeMap<>(environment));
  }

  /**
   * Returns an alert for all kinds of events, without a recipient.
   *
   * @param command the absolute path of the program, and its arguments
   */
  public static AlertScript of(String... command) {
    return new AlertScript(
        List.of(command), EnumSet.allOf(Kind.class), "", DEFAULT_TIMEOUT, new TreeMap<>());
  }

  /** Returns this alert, limited to these kinds of events. */
  public AlertScript only(Kind first, Kind... others) {
    return new AlertScript(command, EnumSet.of(first, others), recipient, timeout, environment);
  }

  /** Returns this alert with another recipient. */
  public AlertScript recipient(String wanted) {
    return new AlertScript(command, kinds, wanted, timeout, environment);
  }

  /** Returns this alert with another timeout. */
  public AlertScript timeout(Duration wanted) {
    return new AlertScript(command, kinds, recipient, wanted, environment);
  }

  /** Returns this alert with an additional environment variable. */
  public AlertScript variable(String name, String value) {
    SortedMap<String, String> more = new TreeMap<>(environment);
    more.put(name, value);
    return new AlertScript(command, kinds, recipient, timeout, more);
  }

  /**
   * Returns the path of the program. The environment is left out because it may contain secrets.
   */
  @Override
  public String toString() {
    return command.get(0);
  }
}
