package io.pacekeeper.runtime.admin;

import io.pacekeeper.core.admin.Verb;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.status.ClusterView;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the cluster for one change. Each view follows the one before, so the change decides no
 * state of the cluster twice. Not thread-safe.
 */
final class ChangeViews {
  private final StoreConnection store;
  private @Nullable ClusterView last;

  ChangeViews(StoreConnection store) {
    this.store = store;
  }

  /** Takes a view that the caller has read before the change. */
  void beginWith(ClusterView view) {
    last = view;
  }

  ClusterView read() {
    return readWith(List.of());
  }

  /** Reads the checkpoints of these instances, and then the cluster. */
  ClusterView readWithCheckpointsOf(Set<String> instances) {
    return readWith(store.readCheckpointsOf(instances));
  }

  /** Reads what a verb needs for its plan. */
  ClusterView readFor(Verb verb) {
    return verb.needsCheckpoints()
        ? readWith(store.readCheckpoints())
        : readWithCheckpointsOf(verb.needsCheckpointsOf());
  }

  private ClusterView readWith(List<Stored> checkpoints) {
    last = store.viewWith(checkpoints, last);
    return last;
  }
}
