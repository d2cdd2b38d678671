package io.pacekeeper.runtime;

import io.pacekeeper.api.Durations;
import io.pacekeeper.runtime.log.SafeLog;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Warns a developer that a breakpoint can outlast the lease. */
final class DebuggerWarning {
  private static final SafeLog LOG = new SafeLog(DebuggerWarning.class);

  /** Whoever has set such a lease needs no advice. */
  private static final Duration LONG_LEASE = Duration.ofMinutes(5);

  private DebuggerWarning() {}

  static void check(RuntimeSettings settings) {
    try {
      List<String> options = ManagementFactory.getRuntimeMXBean().getInputArguments();
      String warning = of(options, settings.options().lease().length());
      if (warning != null && !settings.clock().skipsPauses()) {
        LOG.warn("cluster={} node={} {}", settings.cluster(), settings.node(), warning);
      }
    } catch (LinkageError e) {
      LOG.debug("this JVM does not reveal its options", e);
    }
  }

  /** Returns the warning for a JVM with these options, or null if it needs none. */
  static @Nullable String of(List<String> options, Duration lease) {
    if (lease.compareTo(LONG_LEASE) >= 0 || options.stream().noneMatch(DebuggerWarning::isAgent)) {
      return null;
    }
    return "has a debug agent: a breakpoint that suspends all threads for about "
        + Durations.format(lease)
        + ", its lease, gets this JVM killed if a service is active. Suspend only one thread, or run"
        + " pk property set max-lease=30min and set lease(Duration.ofMinutes(30)), in Spring"
        + " pacekeeper.lease=30m";
  }

  private static boolean isAgent(String option) {
    return option.startsWith("-agentlib:jdwp")
        || option.startsWith("-Xrunjdwp")
        || (option.startsWith("-agentpath:") && option.contains("jdwp."));
  }
}
