package io.pacekeeper.core.admin;

import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.api.ChangeRefusedException.Reason;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DeclaredDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.status.ClusterView;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Finds what a command names, or reports what the cluster has instead. */
public final class ClusterLookup {
  private static final int MAX_NAMED = 20;

  private ClusterLookup() {}

  /**
   * Returns a resource as it is defined now.
   *
   * @throws io.pacekeeper.api.ChangeRefusedException if there is none of that name, with the
   *     resources that there are
   */
  public static ResourceDefinition resource(ClusterView view, String id) {
    // What cannot be read would show no resource at all.
    config(view);
    ResourceDefinition definition = view.cib().resources().get(id);
    if (definition == null) {
      requireNoDevice(view, id);
      requireNotTurnedOff(view, id);
      throw unknown("resource", id, view.cib().resources().keySet());
    }
    return definition;
  }

  /**
   * Throws unless the cluster has a node.
   *
   * @throws io.pacekeeper.api.ChangeRefusedException if it has none of that name, with the nodes
   *     that it has
   */
  public static void requireNode(ClusterView view, String node) {
    if (!view.cib().nodes().containsKey(node)) {
      throw unknown("node", node, view.cib().nodes().keySet());
    }
  }

  /** Throws if a fencing device is named in place of a resource, as recipes for pcs do. */
  public static void requireNoDevice(ClusterView view, String name) {
    String advice = view.mistakenDevice(name);
    if (advice != null) {
      throw new ChangeRefusedException(Reason.UNKNOWN_NAME, advice);
    }
  }

  /** Throws if the cluster lacks a resource because that is a job which is turned off. */
  static void requireNotTurnedOff(ClusterView view, String name) {
    for (Stored stored : view.stored()) {
      if (stored.document() instanceof DeclaredDocument declared
          && declared.turnedOff().contains(name)) {
        throw new ChangeRefusedException(
            Reason.UNKNOWN_NAME,
            "job " + name + " is turned off by the schedule '-': deploy it with a schedule first");
      }
    }
  }

  /** Returns the configuration; complains if it is there and cannot be read. */
  public static ConfigDocument config(ClusterView view) {
    return document(view, DocumentKey.CONFIG, ConfigDocument.class, ConfigDocument.EMPTY);
  }

  static @Nullable Stored stored(ClusterView view, DocumentKey key) {
    return view.stored(key);
  }

  /** Returns a document, or null if it is absent or unreadable. */
  static <D extends Document> @Nullable D readable(
      ClusterView view, DocumentKey key, Class<D> type) {
    Stored stored = stored(view, key);
    return stored == null ? null : stored.as(type);
  }

  static <D extends Document> D document(
      ClusterView view, DocumentKey key, Class<D> type, D absent) {
    return Refusals.checked(
        Reason.NOT_POSSIBLE, () -> Objects.requireNonNullElse(view.document(key, type), absent));
  }

  /**
   * Throws unless any document of the cluster is about a node.
   *
   * @throws io.pacekeeper.api.ChangeRefusedException if there is none, with the nodes that are
   *     known
   */
  public static void requireNode(List<Stored> documents, String node) {
    SortedSet<String> nodes = new TreeSet<>();
    documents.forEach(document -> nodes.add(document.key().node()));
    nodes.remove("");
    if (!nodes.contains(node)) {
      throw unknown("node", node, nodes);
    }
  }

  /** Returns a complaint that there is no node, resource or other thing of this name. */
  public static HaException unknown(String kind, String name, Collection<String> known) {
    String suggestion = SpellingSuggestion.of(name, known);
    List<String> first = known.stream().limit(MAX_NAMED).toList();
    int more = known.size() - first.size();
    String all =
        known.isEmpty()
            ? "there are no " + kind + "s"
            : "known %ss: %s%s"
                .formatted(
                    kind, String.join(", ", first), more > 0 ? " and " + more + " more" : "");
    return new ChangeRefusedException(
        Reason.UNKNOWN_NAME, "unknown %s %s%s; %s".formatted(kind, name, suggestion, all));
  }
}
