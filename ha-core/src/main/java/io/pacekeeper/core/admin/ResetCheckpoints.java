package io.pacekeeper.core.admin;

import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.status.ClusterView;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Deletes checkpoints that no activation may own. A start that the view does not show takes them
 * over after they were read, so either that start finds none, or the deletion fails.
 */
public record ResetCheckpoints(String resource) implements Verb {
  public ResetCheckpoints {
    Objects.requireNonNull(resource, "resource");
  }

  @Override
  public boolean needsCheckpoints() {
    return true;
  }

  @Override
  public Plan plan(ClusterView view, Requester caller) {
    List<Stored> found = CheckpointLookup.named(view, resource);
    if (found.isEmpty()) {
      return Plan.saying("nothing changed: " + resource + " has no checkpoints");
    }
    for (LingeringRuns.Run run : LingeringRuns.in(view)) {
      if (found.contains(run.stored())) {
        throw Refusals.nothingChanged(
            "first pause job %s with --wait, because %s"
                .formatted(run.job(), run.grace().problem().text()));
      }
    }
    Edits edits = new Edits(view);
    ChangeNote note = caller.note(view, "checkpoints of " + resource + " reset");
    edits.directives(before -> before.with(note));
    List<Transaction.Step> writes = new ArrayList<>();
    for (Stored stored : found) {
      requireInactive(view, stored.key().node());
      writes.add(new Transaction.Delete(stored.key(), stored.version()));
    }
    writes.addAll(edits.plan(List.of()).writes());
    return Plan.writing(writes, List.of("deleted the checkpoints of " + resource));
  }

  /** Refuses the reset while the service may run, because it would save its values again. */
  private static void requireInactive(ClusterView view, String instance) {
    for (NodeState node : view.cib().nodes().values()) {
      ResourceState state = node.resources().get(instance);
      if (node.membership() == NodeState.Membership.PENDING) {
        throw Refusals.nothingChanged(
            "it is not known what %s runs; try again when it is online".formatted(node.name()));
      } else if (node.membership() != NodeState.Membership.OFFLINE
          && state != null
          && state.phase() != ResourceState.Phase.STOPPED) {
        throw Refusals.nothingChanged(
            "%s may be active on %s; disable %s first, and wait for its stop"
                .formatted(instance, node.name(), InstanceName.resource(instance)));
      }
    }
  }
}
