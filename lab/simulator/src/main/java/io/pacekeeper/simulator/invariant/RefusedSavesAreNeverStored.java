package io.pacekeeper.simulator.invariant;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.testkit.store.DocumentChange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Nothing of a refused save is in the store, before the refusal or after it. */
public final class RefusedSavesAreNeverStored implements Invariant {
  /** Whether a save was stored or refused, by its resource and mark. */
  private final Map<List<String>, Boolean> stored = new HashMap<>();

  @Override
  public void check(Happening happening, World world) {
    if (happening instanceof Happening.SaveAnswered save
        && save.answer() instanceof Effect.NotSaved not
        && not.refusal() != null) {
      note(save.resource(), save.mark(), false);
    } else if (happening instanceof Happening.Written written) {
      for (DocumentChange change : written.changes()) {
        Stored after = change.after();
        if (after != null && after.document() instanceof CheckpointsDocument document) {
          document.values().values().forEach(mark -> note(change.key().node(), mark, true));
        }
      }
    }
  }

  private void note(String resource, String mark, boolean isStored) {
    Boolean before = stored.put(List.of(resource, mark), isStored);
    if (before != null && before != isStored) {
      throw new InvariantViolation(
          RefusedSavesAreNeverStored.class,
          "the save " + mark + " of " + resource + " was both refused and stored");
    }
  }
}
