package io.pacekeeper.runtime.operation;

import io.pacekeeper.api.Durations;
import io.pacekeeper.api.Operation;
import io.pacekeeper.core.controller.Callback;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.runtime.log.SafeLog;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Warns once for each service whose stop or demotion has taken longer than the stop budget. Such a
 * stop passes every move and deployment, and halts the JVM at the first outage of the store.
 */
final class SlowStopWarnings {
  private static final SafeLog LOG = new SafeLog(SlowStopWarnings.class);

  private final String cluster;
  private final Duration budget;
  private final Set<String> warned = ConcurrentHashMap.newKeySet();

  SlowStopWarnings(String cluster, LeaseOptions lease) {
    this.cluster = cluster;
    this.budget = lease.stopBudget();
  }

  void stopped(Effect.RunOperation stop, Duration took) {
    // Agents run outside the JVM, and the JVM is not halted for what may run twice.
    boolean hasBudget =
        stop.external() == null
            && stop.grant().exclusive()
            && !(stop.callback() instanceof Callback.LongStop);
    String resource = InstanceName.resource(stop.resource());
    if (hasBudget && took.compareTo(budget) > 0 && warned.add(resource)) {
      Duration fitting =
          LeaseOptions.lengthFor(took).truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
      LOG.warn(
          "cluster={} resource={} the {} took {} ms, but if the lease cannot be renewed, the JVM is halted after {} ms of stopping: make it faster, or the lease {} or longer{}",
          cluster,
          resource,
          stop.operation() == Operation.DEMOTE ? "demotion" : "stop",
          took.toMillis(),
          budget.toMillis(),
          Durations.format(fitting),
          fitting.compareTo(ClusterOptions.DEFAULTS.maxLease()) > 0 ? ", and max-lease too" : "");
    }
  }

  void forget(String resource) {
    warned.remove(resource);
  }
}
