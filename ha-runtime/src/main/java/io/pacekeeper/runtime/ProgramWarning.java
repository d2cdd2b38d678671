package io.pacekeeper.runtime;

import io.pacekeeper.api.Resource;
import io.pacekeeper.api.fencing.CommandFencingDevice;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.runtime.companion.LaunchMechanism;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns once of an update of the JDK if a node depends on starting programs. */
final class ProgramWarning {
  private static final Logger LOG = LoggerFactory.getLogger(ProgramWarning.class);

  /** The package of {@code FenceAgent}, which is in a module that depends on this one. */
  private static final String AGENTS = "io.pacekeeper.agents";

  private final RuntimeSettings settings;
  private final AtomicBoolean given = new AtomicBoolean();

  ProgramWarning(RuntimeSettings settings) {
    this.settings = settings;
  }

  void checkSettings(boolean hasAlerts) {
    if (settings.agents().everything()) {
      give("agents");
    } else if (settings.fencing().devices().values().stream().anyMatch(ProgramWarning::isProgram)) {
      give("fencing commands");
    } else if (hasAlerts) {
      give("alert programs");
    }
  }

  void check(Resource resource) {
    if (resource.definition().agent() != null) {
      give("agents");
    }
  }

  private static boolean isProgram(FencingDevice device) {
    return device instanceof CommandFencingDevice
        || device.getClass().getPackageName().equals(AGENTS);
  }

  private void give(String programs) {
    String warning = LaunchMechanism.warning();
    if (warning != null && !given.getAndSet(true)) {
      LOG.warn(
          "cluster={} node={} runs {}, but {}",
          settings.cluster(),
          settings.node(),
          programs,
          warning);
    }
  }
}
