package io.pacekeeper.simulator.invariant;

import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.simulator.invariant.Happening.SaveAnswered;
import io.pacekeeper.testkit.store.DocumentChange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * An activation begins with exactly the checkpoints that the store has. A save is confirmed only if
 * the store has had exactly the confirmed values, and no write takes it back.
 */
public final class ConfirmedSavesSurvive implements Invariant {
  /** What each activation has written last, by its resource and token. */
  private final Map<List<?>, Map<String, String>> written = new HashMap<>();

  /** The mark of the newest save that a service has relied on, by resource. */
  private final Map<String, String> relied = new HashMap<>();

  /** The token of the last owner before a reset, by resource. */
  private final Map<String, Long> reset = new HashMap<>();

  @Override
  public void check(Happening happening, World world) {
    if (happening instanceof Happening.Written write) {
      write.changes().forEach(this::changed);
    } else if (happening instanceof Happening.CheckpointsReceived received) {
      Stored stored = world.stored(DocumentKey.checkpoints(received.resource()));
      CheckpointsDocument now = stored == null ? null : stored.as(CheckpointsDocument.class);
      require(
          received.values().equals(now == null ? Map.of() : now.values()),
          () -> received.describe() + ", but the store has " + now);
      relied.merge(received.resource(), last(received.values()), ConfirmedSavesSurvive::later);
    } else if (happening instanceof SaveAnswered save
        && save.answer() instanceof Effect.Saved saved) {
      Map<String, String> stored =
          written.getOrDefault(List.of(save.resource(), save.token()), Map.of());
      require(
          last(stored).compareTo(save.mark()) > 0 || stored.equals(saved.values()),
          () -> save.describe() + ", but it has written " + stored);
      if (save.token() > reset.getOrDefault(save.resource(), 0L)) {
        relied.merge(save.resource(), save.mark(), ConfirmedSavesSurvive::later);
      }
    }
  }

  private void changed(DocumentChange change) {
    String resource = change.key().node();
    Stored before = change.before();
    Stored after = change.after();
    if (after != null && after.document() instanceof CheckpointsDocument now) {
      written.put(List.of(resource, now.token()), now.values());
      String mark = relied.getOrDefault(resource, "");
      require(last(now.values()).compareTo(mark) >= 0, () -> change + " takes back " + mark);
    } else if (before != null && before.document() instanceof CheckpointsDocument former) {
      relied.remove(resource);
      reset.put(resource, former.token());
    }
  }

  private static String later(String one, String other) {
    return one.compareTo(other) > 0 ? one : other;
  }

  private static String last(Map<String, String> values) {
    return values.getOrDefault(SaveAnswered.LAST, "");
  }

  private static void require(boolean holds, Supplier<String> otherwise) {
    if (!holds) {
      throw new InvariantViolation(ConfirmedSavesSurvive.class, otherwise.get());
    }
  }
}
