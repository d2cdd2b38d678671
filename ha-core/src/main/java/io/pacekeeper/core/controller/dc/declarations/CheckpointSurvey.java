package io.pacekeeper.core.controller.dc.declarations;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.state.ClusterDocuments;
import io.pacekeeper.core.controller.state.Outbox;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.release.StoredCheckpoints;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads all checkpoints for the DC. Before the DC puts new declarations in force, it checks them
 * against the stored checkpoints, which may, for example, belong to a different number of shards.
 *
 * <p>The DC is not notified when checkpoints change. So this class caches the result for at most
 * ten minutes, and drops it when the configuration or the administrators' requests change. A reset
 * of checkpoints always causes such a change.
 *
 * <p>If the read fails, only the new declarations that need the checkpoints are delayed.
 */
final class CheckpointSurvey {
  /** The checkpoints of former jobs expire without a write. */
  private static final long HOLDS = Duration.ofMinutes(10).toNanos();

  private static final long RETRY = Duration.ofSeconds(10).toNanos();

  private final ClusterDocuments documents;
  private final Outbox out;
  private final Runnable onAnswer;
  private @Nullable StoredCheckpoints found;
  private List<Long> askedFor = List.of();
  private long endNanos;
  private boolean underWay;

  CheckpointSurvey(ClusterDocuments documents, Outbox out, Runnable onAnswer) {
    this.documents = documents;
    this.out = out;
    this.onAnswer = onAnswer;
  }

  /** Returns the checkpoints, or null if they are not known now. */
  @Nullable StoredCheckpoints current(Moment now) {
    return isAnswered(now) ? found : null;
  }

  /** Returns whether the last answer still holds. It may be a failure. */
  boolean isAnswered(Moment now) {
    return !underWay && askedFor.equals(versions()) && now.nanos() - endNanos < 0;
  }

  /** Returns when the last answer ends. */
  long endNanos() {
    return endNanos;
  }

  void ask() {
    if (underWay) {
      return;
    }
    underWay = true;
    askedFor = versions();
    out.read(
        Effect.Interest.inCheckpoints(Set.of()),
        (all, at) -> {
          underWay = false;
          found = all.map(stored -> new StoredCheckpoints(stored, at.wall())).orElse(null);
          endNanos = at.nanos() + (all.isPresent() ? HOLDS : RETRY);
          onAnswer.run();
        });
  }

  private List<Long> versions() {
    return List.of(modified(DocumentKey.CONFIG), modified(DocumentKey.DIRECTIVES));
  }

  private long modified(DocumentKey key) {
    Stored stored = documents.get(key);
    return stored == null ? -1 : stored.modified();
  }
}
