package io.pacekeeper.core.document;

import io.pacekeeper.api.internal.ToolApi;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * Records that the cluster is being moved out of this store, or restored into it. While this record
 * exists, nodes do not take part in the cluster. A node that was already joining when the record
 * was written can be elected DC. That is harmless, because a DC reads this record before its first
 * decision, and then starts nothing.
 *
 * @param id a random id of this operation. A move consists of two operations with different ids:
 *     retiring the cluster in the old store, and restoring it into the new one
 * @param by the administrator who began the operation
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
    return problem().text();
  }

  /** Returns the same as {@link #describe}, for the status. */
  public Problem problem() {
    String who = "by %s at %s".formatted(by, at.truncatedTo(ChronoUnit.SECONDS));
    return switch (stage) {
      case RETIRING ->
          Problem.of(
              "the cluster is being retired, begun " + who,
              "finish that with pk cluster retire, or run pk cluster unretire");
      case RETIRED ->
          Problem.of(
              "the cluster was retired " + who,
              "use its new store or, if it has none, run pk cluster unretire");
      case MOVED -> Problem.of("the cluster was moved to another store " + who, "use that store");
      case RESTORING ->
          Problem.of(
              "the cluster is being restored, begun " + who,
              "if pk cluster restore was interrupted, repeat it");
    };
  }
}
