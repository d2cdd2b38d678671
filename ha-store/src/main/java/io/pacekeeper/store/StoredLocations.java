package io.pacekeeper.store;

import com.google.common.collect.Maps;
import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.api.ServiceLocation;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.membership.ServiceDirectory;
import io.pacekeeper.core.controller.membership.ServiceIndex;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.node.Documents;
import io.pacekeeper.core.status.DocumentSet;
import io.pacekeeper.core.status.Freshness;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Where the documents of one moment say that services are active. Immutable. */
public final class StoredLocations {
  /** What a client knows before its first read. */
  static final StoredLocations UNKNOWN =
      new StoredLocations(new ServiceIndex(new Effect.Located(List.of())), Set.of(), true);

  private final ServiceIndex index;

  /** The nodes that are late with their leases, or cannot renew them any more. */
  private final Set<String> doubtful;

  private final boolean cutOff;

  private StoredLocations(ServiceIndex index, Set<String> doubtful, boolean cutOff) {
    this.index = index;
    this.doubtful = doubtful;
    this.cutOff = cutOff;
  }

  /** Reads all documents of a cluster. A node that {@code leases} lacks counts as fresh. */
  public static StoredLocations of(
      Collection<Stored> all, Map<String, Freshness> leases, Instant now) {
    Documents documents = new DocumentSet(all);
    ConfigDocument config = documents.get(DocumentKey.CONFIG, ConfigDocument.class);
    DirectivesDocument directives = documents.get(DocumentKey.DIRECTIVES, DirectivesDocument.class);
    EffectiveResources effective =
        EffectiveResources.of(
            config == null ? ConfigDocument.EMPTY : config,
            directives == null ? DirectivesDocument.EMPTY : directives,
            now);
    Set<String> doubtful =
        new HashSet<>(Maps.filterValues(leases, age -> age != Freshness.FRESH).keySet());
    for (Stored stored : documents.all(DocumentKey.Kind.LEASE)) {
      LeaseDocument lease = stored.as(LeaseDocument.class);
      if (lease == null || lease.state() != LeaseDocument.State.HELD) {
        doubtful.add(stored.key().node());
      }
    }
    return new StoredLocations(
        new ServiceIndex(ServiceDirectory.of(documents, effective)), doubtful, false);
  }

  /** Returns the same for a client that no longer learns of changes. */
  StoredLocations cutOff() {
    return new StoredLocations(index, doubtful, true);
  }

  /** Returns where a resource, or the last member of a group, is active. */
  public ServiceLocation find(String resource) {
    List<ActiveInstance> found = index.find(resource);
    return new ServiceLocation(
        found, cutOff || found.stream().anyMatch(one -> doubtful.contains(one.node())));
  }
}
