package io.pacekeeper.store.backup;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Iterables;
import io.pacekeeper.api.HaException;
import io.pacekeeper.core.document.AccessDocument;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transfer;
import io.pacekeeper.core.document.Transfer.Stage;
import io.pacekeeper.core.protocol.FeatureSet;
import io.pacekeeper.store.ClusterClient;
import io.pacekeeper.store.json.UnknownFields;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A backup of a cluster, in a form that does not depend on the kind of store.
 *
 * <p>A user with the observer role can take one. The checkpoints of two services may be from
 * different moments. A backup contains no passwords, and no pending commands to nodes.
 *
 * @param takenAt when the reading began
 * @param wasProtected whether the cluster had access roles. Roles belong to the store, and are not
 *     restored
 * @param users the role of each user; empty unless an admin took the backup
 * @param retirement identifies the {@code pk cluster retire} that kept all services stopped
 *     throughout the backup; null if there was none
 */
public record Backup(
    String cluster,
    Instant takenAt,
    boolean wasProtected,
    Map<String, AccessDocument.Role> users,
    @Nullable String retirement,
    Map<DocumentKey, Document> documents,
    Map<DocumentKey, UnknownFields> unknownFields) {
  /** The kinds that are saved. Leases, orders and reports say what agents may have left running. */
  static final Set<Kind> KINDS =
      Set.of(
          Kind.CONFIG,
          Kind.TERM,
          Kind.ELECTED,
          Kind.NODE,
          Kind.LEASE,
          Kind.ORDERS,
          Kind.REPORT,
          Kind.FENCING,
          Kind.DIRECTIVES,
          Kind.HISTORY,
          Kind.DECLARED,
          Kind.CHECKPOINTS);

  public Backup {
    documents = ImmutableSortedMap.copyOf(documents);
    unknownFields = Map.copyOf(unknownFields);
    users = ImmutableSortedMap.copyOf(users);
    if (!(documents.get(DocumentKey.CONFIG) instanceof ConfigDocument config)) {
      throw new IllegalArgumentException("it has no configuration");
    }
    if (config.featureSet() > FeatureSet.NEWEST) {
      throw new HaException(
          "cluster %s is at feature set %s, and this version knows those up to %s: use a newer pk"
              .formatted(cluster, config.featureSet(), FeatureSet.NEWEST));
    }
  }

  /**
   * Reads a cluster, which may be running.
   *
   * @throws HaException if the backup would lack anything
   */
  public static Backup take(ClusterClient client, Instant now) {
    Transfer before = transferIn(client.read(DocumentKey.CONFIG));
    if (before != null && before.stage() == Stage.RESTORING) {
      throw new HaException("nothing was saved, because " + before.describe());
    }
    Map<DocumentKey, Document> documents = new HashMap<>();
    Map<DocumentKey, UnknownFields> unknown = new HashMap<>();
    for (Stored stored : Iterables.concat(client.store().readCheckpoints(), client.documents())) {
      if (KINDS.contains(stored.key().kind())) {
        documents.put(stored.key(), readable(stored));
        unknown.put(stored.key(), client.unknownFields(stored));
      }
    }
    if (!Objects.equals(before, transferIn(client.read(DocumentKey.CONFIG)))
        || !documents.containsKey(DocumentKey.CONFIG)) {
      throw new HaException(
          "nothing was saved: the cluster was retired, restored or reopened meanwhile; try again");
    }
    String retirement = before != null && before.stage() == Stage.RETIRED ? before.id() : null;
    return new Backup(
        client.cluster(), now, !client.isOpen(), usersOf(client), retirement, documents, unknown);
  }

  private static Map<String, AccessDocument.Role> usersOf(ClusterClient client) {
    try {
      return client.users();
    } catch (HaException onlyForAdmins) {
      return Map.of();
    }
  }

  private static @Nullable Transfer transferIn(@Nullable Stored config) {
    if (config == null) {
      throw new HaException(
          "nothing was saved: the cluster has no configuration; check its name and its store");
    }
    return ((ConfigDocument) readable(config)).transfer();
  }

  private static Document readable(Stored stored) {
    Document document = stored.document();
    if (document == null) {
      throw new HaException(
          "nothing was saved: %s cannot be read (%s); repair it first"
              .formatted(stored.key(), stored.problem()));
    }
    return document;
  }

  public ConfigDocument config() {
    return (ConfigDocument) Objects.requireNonNull(documents.get(DocumentKey.CONFIG));
  }

  /** Returns how many services, shards and jobs have checkpoints. */
  public long checkpoints() {
    return documents.values().stream().filter(CheckpointsDocument.class::isInstance).count();
  }

  /** Returns the nodes that could be active when it was taken. A missing lease counts as held. */
  public SortedSet<String> activeNodes() {
    SortedSet<String> nodes = new TreeSet<>();
    for (DocumentKey key : documents.keySet()) {
      boolean over =
          documents.get(DocumentKey.lease(key.node())) instanceof LeaseDocument lease
              && lease.state().isOver();
      if (!over && (key.kind() == Kind.LEASE || key.kind() == Kind.REPORT)) {
        nodes.add(key.node());
      }
    }
    return nodes;
  }
}
