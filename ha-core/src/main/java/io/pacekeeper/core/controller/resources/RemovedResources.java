package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.Operation;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.controller.state.NodeContext;
import io.pacekeeper.core.document.OrderedAction.After;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Frees what a node keeps of resources that neither it nor the cluster declares any more. */
public final class RemovedResources {
  private final NodeContext self;
  private final LocalResources services;
  private final LocalResourceTable table;

  /** The removed resources that are still in the table. */
  private final List<LocalResource> removed = new ArrayList<>();

  private @Nullable EffectiveResources seen;
  private long declarations;

  public RemovedResources(NodeContext self, LocalResources services) {
    this.self = self;
    this.services = services;
    this.table = services.table;
  }

  @SuppressWarnings("ReferenceEquality") // Comparing all definitions would take too long.
  public void advance() {
    EffectiveResources effective = self.effective();
    if (effective != seen || declarations != self.declarations()) {
      seen = effective;
      declarations = self.declarations();
      removed.clear();
      for (LocalResource service : table.services.values()) {
        if (!effective.definitions().containsKey(service.resource)
            && !self.declared.containsKey(service.resource)) {
          removed.add(service);
        }
      }
    }
    if (!removed.isEmpty()) {
      boolean idle = table.busy.values().stream().noneMatch(LocalResource::isOutstanding);
      removed.removeIf(service -> isUnused(service, idle) && free(service));
    }
  }

  /** A service remembers which orders it has carried out, and others may wait for its stop. */
  private boolean isUnused(LocalResource service, boolean idle) {
    return !service.isPossiblyActive()
        && !table.busy.containsKey(service.id)
        && !services.external().willProbe(service.resource)
        && !isOrdered(Operation.START, service)
        && !isOrdered(Operation.PROMOTE, service)
        && (idle || !(isOrdered(Operation.STOP, service) || isOrdered(Operation.DEMOTE, service)));
  }

  private boolean isOrdered(Operation operation, LocalResource service) {
    return table.ordered.containsKey(new After(operation, service.id));
  }

  private boolean free(LocalResource service) {
    if (table.services.remove(service.id, service) && !service.isForgettable()) {
      table.changed();
    }
    service.failure = null; // So that the counter of failures lets go of it, too.
    return true;
  }
}
