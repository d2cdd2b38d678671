package io.pacekeeper.core.controller.resources;

import io.pacekeeper.core.controller.state.Outbox;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Which resources of this node keep checkpoints, and which activations own them. */
final class CheckpointTable {
  /** The ids of the resources whose code wants them. */
  final Set<String> wanted = new HashSet<>();

  /** By the name of the instance. */
  final Map<String, OwnedCheckpoints> owned = new LinkedHashMap<>();

  /** Returns whether an ordered start or promotion must wait for its checkpoints. */
  boolean delays(LocalResource service, boolean promotion, LocalResources.Conditions given) {
    if (!wanted.contains(service.resource)
        || promotion != given.definition(service).isAnonymousClone()) {
      return false;
    }
    OwnedCheckpoints own = owned.get(service.id);
    return own == null || !own.isCurrent() || own.isBeingTaken();
  }

  /** Gives its checkpoints to the start or promotion that begins now, if it has any. */
  void handOver(LocalResource service, boolean promotion, Outbox out) {
    OwnedCheckpoints own = owned.get(service.id);
    if (own != null && own.ofPromotion == promotion && own.isCurrent() && !own.isBeingTaken()) {
      out.add(own.handOver());
    }
  }
}
