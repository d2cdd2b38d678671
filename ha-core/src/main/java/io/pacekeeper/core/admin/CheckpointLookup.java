package io.pacekeeper.core.admin;

import io.pacekeeper.api.ChangeRefusedException;
import io.pacekeeper.api.admin.SavedCheckpoints;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.status.ClusterView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;

/** Finds the checkpoints that a command names. */
public final class CheckpointLookup {
  private CheckpointLookup() {}

  /**
   * Returns the checkpoints of a resource, a group or an instance. It may be gone from the cluster.
   *
   * @param view includes the checkpoints
   * @throws io.pacekeeper.api.ChangeRefusedException if nothing has that name
   */
  public static List<Stored> named(ClusterView view, String name) {
    ResourceTarget target = ResourceTarget.orNull(view, name);
    Set<String> names = new HashSet<>(target == null ? List.of() : target.ids());
    names.add(name);
    Set<String> known = new TreeSet<>(view.cib().resources().keySet());
    List<Stored> found = new ArrayList<>();
    for (Stored stored : view.stored()) {
      if (stored.key().kind() == DocumentKey.Kind.CHECKPOINTS) {
        String instance = stored.key().node();
        known.add(instance);
        if (names.contains(instance) || names.contains(InstanceName.resource(instance))) {
          found.add(stored);
        }
      }
    }
    if (found.isEmpty() && target == null) {
      ResourceTarget whole = ResourceTarget.orNull(view, InstanceName.resource(name));
      if (whole != null) {
        throw new ChangeRefusedException(
            ChangeRefusedException.Reason.UNKNOWN_NAME,
            "no instance %s has checkpoints: name %s".formatted(name, whole.name()));
      }
      ClusterLookup.requireNoDevice(view, name);
      throw ClusterLookup.unknown("resource", name, known);
    }
    return found;
  }

  /** Returns checkpoints as the API shows them. */
  public static List<SavedCheckpoints> shown(List<Stored> documents) {
    return documents.stream()
        .map(CheckpointLookup::shown)
        .sorted(
            Comparator.comparing(SavedCheckpoints::resource)
                .thenComparingInt(one -> one.instance().orElse(-1)))
        .toList();
  }

  private static SavedCheckpoints shown(Stored stored) {
    String name = stored.key().node();
    CheckpointsDocument document = stored.as(CheckpointsDocument.class);
    return new SavedCheckpoints(
        InstanceName.resource(name),
        InstanceName.isNumbered(name)
            ? OptionalInt.of(InstanceName.instance(name))
            : OptionalInt.empty(),
        document == null ? Map.of() : document.values(),
        document == null ? null : document.savedAt(),
        stored.problem(),
        document == null ? List.of() : document.ledger());
  }
}
