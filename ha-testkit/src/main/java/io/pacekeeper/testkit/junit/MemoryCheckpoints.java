package io.pacekeeper.testkit.junit;

import io.pacekeeper.api.CheckpointRefusedException;
import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.runtime.operation.NodeCheckpoints;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Checkpoints for agents without a cluster. Only their size is limited. */
final class MemoryCheckpoints implements Checkpoints {
  private Map<String, String> values = Map.of();

  @Override
  public synchronized Map<String, String> all() {
    return values;
  }

  @Override
  public synchronized void save(Map<String, String> changes) {
    Map<String, String> after =
        CheckpointsDocument.changed(values, NodeCheckpoints.checked(changes));
    String excess = CheckpointsDocument.excess(after);
    if (excess != null) {
      throw new CheckpointRefusedException(
          CheckpointRefusedException.Reason.TOO_LARGE, "the checkpoints were not saved: " + excess);
    }
    values = after;
  }

  @Override
  public CompletionStage<Void> saveAsync(Map<String, String> changes) {
    try {
      save(changes);
      return CompletableFuture.completedFuture(null);
    } catch (CheckpointRefusedException refusal) {
      return CompletableFuture.failedFuture(refusal);
    }
  }
}
