package io.pacekeeper.core.controller.resources;

import io.pacekeeper.api.Operation;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeProfile;
import io.pacekeeper.core.document.OrderedAction.After;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Frees what a node keeps of resources that neither it nor the cluster declares any more. */
public final class RemovedResources {
  private final ClusterDocuments documents;
  private final NodeProfile profile;
  private final LocalResources services;
  private final LocalResourceTable table;

  /** The removed resources that are still in the table. */
  private final List<LocalResource> removed = new ArrayList<>();

  private @Nullable EffectiveResources seen;
  private long declarations;

  public RemovedResources(
      ClusterDocuments documents, NodeProfile profile, LocalResources services) {
    this.documents = documents;
    this.profile = profile;
    this.services = services;
    this.table = services.table;
  }

  @SuppressWarnings("ReferenceEquality") // Comparing all definitions would take too long.
  public void advance() {
    EffectiveResources effective = documents.effective();
    if (effective != seen || declarations != profile.declarations()) {
      seen = effective;
      declarations = profile.declarations();
      removed.clear();
      for (LocalResource service : table.services.values()) {
        if (!effective.definitions().containsKey(service.resource)
            && !profile.declared().containsKey(service.resource)) {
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
      table.markChanged();
    }
    service.failures.forget(); // So that the counter of failures lets go of it, too.
    return true;
  }
}
