package io.pacekeeper.core.controller.membership;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.state.NodeProfile;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.DeclaredKinds;
import io.pacekeeper.core.protocol.InstanceName;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds a service that alone has more instances than can get checkpoints. One that has checkpoints
 * already is left to the DC: it may run whole, with another number or slightly beyond the limit.
 */
final class OversizedServices {
  private final NodeProfile profile;
  private final Outbox out;
  private long checkedDeclarations = -1;
  private boolean underWay;
  private @Nullable String refusal;

  OversizedServices(NodeProfile profile, Outbox out) {
    this.profile = profile;
    this.out = out;
  }

  /** Returns whether the node may join. It may not while the answer is unknown. */
  boolean admit(Consumer<String> onRefusal) {
    if (!underWay && checkedDeclarations != profile.declarations()) {
      checkedDeclarations = profile.declarations();
      refusal = null;
      check();
    }
    if (refusal != null) {
      onRefusal.accept(refusal);
    }
    return !underWay && refusal == null;
  }

  private void check() {
    Map<String, String> byFirstInstance = new TreeMap<>();
    DeclaredKinds kinds = profile.kinds();
    for (String id : profile.withCheckpoints()) {
      int instances = kinds.kind(id).numbers();
      if (instances > CheckpointsDocument.MAX_DOCUMENTS) {
        byFirstInstance.put(
            InstanceName.of(id, 0),
            "%s has %s instances with checkpoints, and the limit of a cluster is %s: declare fewer, or keep their state in a database"
                .formatted(id, instances, CheckpointsDocument.MAX_DOCUMENTS));
      }
    }
    if (byFirstInstance.isEmpty()) {
      return;
    }
    underWay = true;
    out.read(
        Effect.Interest.inCheckpoints(byFirstInstance.keySet()),
        (found, at) -> {
          underWay = false;
          // After a failed read the node joins, and the DC decides.
          if (found.isPresent()) {
            found.get().forEach(stored -> byFirstInstance.remove(stored.key().node()));
            refusal = byFirstInstance.values().stream().findFirst().orElse(null);
          }
        });
  }
}
