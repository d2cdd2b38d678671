package io.pacekeeper.core.controller.membership;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.NodeProfile;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.DeclaredKinds;
import io.pacekeeper.core.document.ResourceKind;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.release.StoredCheckpoints;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds a service whose instances cannot all get their first checkpoints. Either it exceeds the
 * limit alone, or it is in force without checkpoints, so that the DC sees no addition. One that has
 * checkpoints already is left to the DC: it may run whole, with another number or slightly beyond
 * the limit.
 */
final class OversizedServices {
  /** An administrator may make room meanwhile. */
  private static final long REFUSAL_HOLDS = Duration.ofSeconds(30).toNanos();

  private final NodeProfile profile;
  private final ClusterDocuments documents;
  private final Outbox out;
  private long checkedDeclarations = -1;
  private long checkedNanos;
  private boolean underWay;
  private @Nullable String refusal;

  OversizedServices(NodeProfile profile, ClusterDocuments documents, Outbox out) {
    this.profile = profile;
    this.documents = documents;
    this.out = out;
  }

  /** Returns whether the node may join. It may not while the answer is unknown. */
  boolean admit(Consumer<String> onRefusal, Moment now) {
    boolean outdated =
        checkedDeclarations != profile.declarations()
            || (refusal != null && now.nanos() - checkedNanos >= REFUSAL_HOLDS);
    if (!underWay && outdated) {
      checkedDeclarations = profile.declarations();
      checkedNanos = now.nanos();
      refusal = null;
      check();
    }
    if (refusal != null) {
      onRefusal.accept(refusal);
    }
    return !underWay && refusal == null;
  }

  private void check() {
    Map<String, Integer> numbers = new TreeMap<>();
    DeclaredKinds kinds = profile.kinds();
    for (String id : profile.withCheckpoints()) {
      int declared = kinds.kind(id).numbers();
      int instances =
          declared > CheckpointsDocument.MAX_DOCUMENTS ? declared : Math.min(declared, inForce(id));
      if (instances > 0) {
        numbers.put(id, instances);
      }
    }
    if (numbers.isEmpty()) {
      return;
    }
    // Reading all checkpoints is costly, and the first instances usually have theirs.
    read(
        numbers.keySet().stream().map(id -> InstanceName.of(id, 0)).collect(Collectors.toSet()),
        first -> {
          numbers.keySet().removeIf(id -> first.missing(id, 1) == 0);
          if (!numbers.isEmpty()) {
            read(Set.of(), all -> refusal = shortage(numbers, all));
          }
        });
  }

  private int inForce(String id) {
    ResourceDefinition definition = documents.effective().definitions().get(id);
    return definition == null || definition.targetRole() == TargetRole.STOPPED
        ? 0
        : ResourceKind.of(definition).numbers();
  }

  private static @Nullable String shortage(Map<String, Integer> numbers, StoredCheckpoints stored) {
    long room = Math.max(0, stored.room());
    for (Map.Entry<String, Integer> service : numbers.entrySet()) {
      if (service.getValue() > CheckpointsDocument.MAX_DOCUMENTS) {
        return "%s has %s instances with checkpoints, and the limit of a cluster is %s: declare fewer, or keep their state in a database"
            .formatted(service.getKey(), service.getValue(), CheckpointsDocument.MAX_DOCUMENTS);
      }
      long needed = stored.missing(service.getKey(), service.getValue());
      if (needed > room) {
        return StoredCheckpoints.shortage(service.getKey(), needed, room);
      }
      room -= needed;
    }
    return null;
  }

  /** After a failed read the node joins, and the DC decides. */
  private void read(Set<String> instances, Consumer<StoredCheckpoints> then) {
    underWay = true;
    out.read(
        Effect.Interest.inCheckpoints(instances),
        (found, at) -> {
          underWay = false;
          found.ifPresent(stored -> then.accept(new StoredCheckpoints(stored, at.wall())));
        });
  }
}
