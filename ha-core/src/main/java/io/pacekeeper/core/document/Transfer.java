package io.pacekeeper.core.document;

import io.pacekeeper.api.ToolApi;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * Says that the cluster is leaving this store, or arriving in it. No node takes part meanwhile.
 *
 * @param id a random name of the retirement or the restore. A cluster that has moved has both
 * @param by the administrator who began this stage
 */
@ToolApi
public record Transfer(Stage stage, String id, String by, Instant at) {
  /** How far it has got. */
  public enum Stage {
    /** The nodes are leaving. */
    RETIRING,
    /** All leases have ended, so a backup misses nothing. */
    RETIRED,
    /** Another store has taken the cluster over. This is final. */
    MOVED,
    /** A restore has not written its last document yet. */
    RESTORING
  }

  /** Returns what has happened to the cluster, with the remedy. */
  public String describe() {
    String who = "by %s at %s".formatted(by, at.truncatedTo(ChronoUnit.SECONDS));
    return switch (stage) {
      case RETIRING ->
          "the cluster is being retired, begun %s: finish that with pk cluster retire, or run pk cluster unretire"
              .formatted(who);
      case RETIRED ->
          "the cluster was retired %s: use its new store or, if it has none, run pk cluster unretire"
              .formatted(who);
      case MOVED -> "the cluster was moved to another store %s: use that store".formatted(who);
      case RESTORING ->
          "the cluster is being restored, begun %s: if pk cluster restore was interrupted, repeat it"
              .formatted(who);
    };
  }
}
