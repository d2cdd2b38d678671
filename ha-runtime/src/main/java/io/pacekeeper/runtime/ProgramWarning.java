package io.pacekeeper.runtime;

import io.pacekeeper.api.fencing.CommandFencingDevice;
import io.pacekeeper.runtime.companion.LaunchMechanism;
import io.pacekeeper.runtime.external.AgentHost;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns of an update of the JDK if a node depends on starting programs. */
final class ProgramWarning {
  private static final Logger LOG = LoggerFactory.getLogger(ProgramWarning.class);

  private ProgramWarning() {}

  static void log(RuntimeSettings settings, boolean hasAlerts) {
    List<String> programs = new ArrayList<>();
    if (AgentHost.provider() != null) {
      programs.add("agents");
    }
    if (hasAlerts) {
      programs.add("alert programs");
    }
    if (settings.fencing().devices().values().stream()
        .anyMatch(CommandFencingDevice.class::isInstance)) {
      programs.add("fencing commands");
    }
    String warning = LaunchMechanism.warning();
    if (warning != null && !programs.isEmpty()) {
      LOG.warn(
          "cluster={} node={} runs {}, but {}",
          settings.cluster(),
          settings.node(),
          String.join(" and ", programs),
          warning);
    }
  }
}
