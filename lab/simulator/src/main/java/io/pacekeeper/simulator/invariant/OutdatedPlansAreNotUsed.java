package io.pacekeeper.simulator.invariant;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.PlanDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.testkit.store.DocumentChange;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A succession plan is used only if no document that it rests on was written after it. Equal
 * versions do not prove that, because a document that is created again begins with version 0.
 *
 * <p>Plans are excused if somebody has deleted one of their persistent documents by hand. Only the
 * DC can notice that, and it may be slower than the plan.
 */
public final class OutdatedPlansAreNotUsed implements Invariant {
  /** The last transaction in which each document was deleted by hand. */
  private final Map<DocumentKey, Long> deletedByHand = new HashMap<>();

  @Override
  public void check(Happening happening, World world) {
    if (!(happening instanceof Happening.Written written)) {
      return;
    }
    for (DocumentChange change : written.changes()) {
      if (change.after() == null
          && written.transaction() == null
          && !change.key().kind().isEphemeral()) {
        deletedByHand.put(change.key(), written.zxid());
      }
      Stored stored = change.before();
      PlanDocument before = plan(stored);
      PlanDocument after = plan(change.after());
      if (stored != null && before != null && after != null && after.isUsed()) {
        requireCurrent(stored, before, written, world);
      }
    }
  }

  private static @Nullable PlanDocument plan(@Nullable Stored stored) {
    return stored == null ? null : stored.as(PlanDocument.class);
  }

  private void requireCurrent(
      Stored stored, PlanDocument plan, Happening.Written use, World world) {
    if (plan.basis().keySet().stream()
        .anyMatch(key -> deletedByHand.getOrDefault(key, 0L) > stored.modified())) {
      return;
    }
    Map<DocumentKey, @Nullable Stored> overwritten = new HashMap<>();
    use.changes().forEach(change -> overwritten.put(change.key(), change.before()));
    for (DocumentKey key : plan.basis().keySet()) {
      Stored found = overwritten.containsKey(key) ? overwritten.get(key) : world.stored(key);
      if (found == null || found.modified() > stored.modified()) {
        throw new InvariantViolation(
            OutdatedPlansAreNotUsed.class,
            use.process() + " uses " + stored.key() + ", but " + key + " has changed since");
      }
    }
  }
}
