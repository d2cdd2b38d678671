package io.pacekeeper.core.controller.membership;

import io.pacekeeper.api.OperationDefinition;
import io.pacekeeper.api.Requires;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.LeaseOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Finds what is dangerous in a definition, or cannot work. */
final class DefinitionWarnings {
  private DefinitionWarnings() {}

  static List<String> of(ResourceDefinition definition, LeaseOptions lease) {
    List<String> warnings = new ArrayList<>();
    Duration stop = definition.stop().timeout();
    if (definition.requires() != Requires.FENCING) {
      warnings.add(
          "resource %s requires %s: it may be active twice while nodes are cut off; keep requires at fencing for resources that must never run twice"
              .formatted(definition.id(), definition.requires().name().toLowerCase(Locale.ROOT)));
    }
    if (definition.agent() == null
        && definition.isPromotable()
        && !definition.monitors().isEmpty()
        && definition.monitorsFor(true).isEmpty()) {
      warnings.add(
          "no monitor checks the promoted instance of %s: add one with the role PROMOTED"
              .formatted(definition.id()));
    }
    if (definition.agent() == null
        && !definition.handling().longStop()
        && stop.compareTo(lease.stopBudget()) > 0
        && !stop.equals(OperationDefinition.DEFAULT_TIMEOUT)) {
      warnings.add(
          "the stop timeout of %s is %s ms, but if the lease of %s ms cannot be renewed, the JVM is halted after %s ms of stopping: make the lease %s ms or longer, or the timeout shorter"
              .formatted(
                  definition.id(),
                  stop.toMillis(),
                  lease.length().toMillis(),
                  lease.stopBudget().toMillis(),
                  LeaseOptions.lengthFor(stop).toMillis()));
    }
    return warnings;
  }
}
