package io.pacekeeper.core.scheduler.explain;

/** How the reason for a move says that the new node has a higher score. */
public enum ScoreWords {
  /** For a decision about the cluster as it is. */
  PRESENT,
  /** For the preview of a change, which has not been made yet. */
  PREVIEW,
  /** For the preview of a move, whose own constraint is what raises the score. */
  PREVIEW_OF_MOVE;

  String of(String node) {
    return switch (this) {
      case PRESENT -> node + " has a higher score";
      case PREVIEW -> node + " would then have a higher score";
      case PREVIEW_OF_MOVE -> "because of this move";
    };
  }
}
