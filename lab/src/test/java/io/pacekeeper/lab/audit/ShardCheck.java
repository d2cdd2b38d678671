package io.pacekeeper.lab.audit;

import io.pacekeeper.lab.application.Fact;
import io.pacekeeper.lab.application.Fact.Kind;
import io.pacekeeper.lab.audit.Cause.Effect;
import java.util.List;

/**
 * Finds lost checkpoints, and shards that were active beside those of another number.
 *
 * <p>A shard may start without a confirmed checkpoint only if the lab has lost that commit in a
 * promotion.
 */
record ShardCheck(History history, Audit audit) {
  void run() {
    List<Fact> starts = history.facts(Kind.FOUND);
    List<Fact> saves = history.facts(Kind.SAVED);
    int changes = 0;
    for (int i = 0; i < starts.size(); i++) {
      Fact start = starts.get(i);
      checkCheckpoint(start, saves);
      if (i > 0 && !start.text().equals(starts.get(i - 1).text())) {
        starts.subList(0, i).forEach(earlier -> checkNumbers(earlier, start));
        changes++;
      }
    }
    audit.counted(
        "Starts of shards: %s; confirmed saves: %s; changes of their number: %s"
            .formatted(starts.size(), saves.size(), changes));
  }

  /** Goes by tokens, because a confirmation may arrive after the successor has started. */
  private void checkCheckpoint(Fact start, List<Fact> saves) {
    saves.stream()
        .filter(save -> save.subject().equals(start.subject()) && save.token() < start.token())
        .filter(save -> save.value() > start.value())
        .filter(save -> !history.explains(Effect.LOST_COMMITS, "", save.value(), save.nanos()))
        .findFirst()
        .ifPresent(
            save -> audit.violated("a checkpoint was lost: %s, but %s".formatted(save, start)));
  }

  private void checkNumbers(Fact earlier, Fact start) {
    if (!earlier.text().equals(start.text())
        && history.activations(earlier.subject()).stream()
            .anyMatch(it -> it.token() == earlier.token() && it.to() >= start.nanos())) {
      audit.violated("two numbers of shards were active: %s, and %s".formatted(earlier, start));
    }
  }
}
