package io.pacekeeper.store;

import com.google.common.collect.Maps;
import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.api.ServiceLocation;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.membership.ServiceDirectory;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.node.Documents;
import io.pacekeeper.core.status.Freshness;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Where the documents of one moment say that services are active. Immutable. */
public final class StoredLocations {
  /** What a client knows before its first read. */
  static final StoredLocations UNKNOWN =
      new StoredLocations(new Effect.Located(List.of()), Map.of(), true);

  private final Effect.Located located;
  private final Map<String, Freshness> leases;
  private final boolean cutOff;

  private record ByKey(Map<DocumentKey, Stored> documents) implements Documents {
    @Override
    public @Nullable Stored get(DocumentKey key) {
      return documents.get(key);
    }

    @Override
    public List<Stored> all(DocumentKey.Kind kind) {
      return documents.values().stream().filter(one -> one.key().kind() == kind).toList();
    }
  }

  private StoredLocations(Effect.Located located, Map<String, Freshness> leases, boolean cutOff) {
    this.located = located;
    this.leases = leases;
    this.cutOff = cutOff;
  }

  /** Reads all documents of a cluster. A node that {@code leases} lacks counts as fresh. */
  public static StoredLocations of(
      Collection<Stored> all, Map<String, Freshness> leases, Instant now) {
    Documents documents = new ByKey(Maps.uniqueIndex(all, Stored::key));
    ConfigDocument config = documents.get(DocumentKey.CONFIG, ConfigDocument.class);
    DirectivesDocument directives = documents.get(DocumentKey.DIRECTIVES, DirectivesDocument.class);
    EffectiveResources effective =
        EffectiveResources.of(
            config == null ? ConfigDocument.EMPTY : config,
            directives == null ? DirectivesDocument.EMPTY : directives,
            now);
    return new StoredLocations(ServiceDirectory.of(documents, effective), leases, false);
  }

  /** Returns the same for a client that no longer learns of changes. */
  StoredLocations cutOff() {
    return new StoredLocations(located, leases, true);
  }

  /** Returns where a resource, or the last member of a group, is active. */
  public ServiceLocation find(String resource) {
    List<ActiveInstance> found = ServiceDirectory.find(located, resource);
    return new ServiceLocation(found, cutOff || found.stream().anyMatch(this::isOnLateNode));
  }

  private boolean isOnLateNode(ActiveInstance instance) {
    return leases.getOrDefault(instance.node(), Freshness.FRESH) != Freshness.FRESH;
  }
}
