package io.pacekeeper.core.status;

import io.pacekeeper.api.internal.StoredText;
import io.pacekeeper.core.document.ChangeNote;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A move or switchover as the notes of the directives have it. A move that is not sticky leaves no
 * other trace.
 *
 * @param name the resource, group or shard, as the operator named it
 * @param note who asked for it, and when
 * @param end when it was done; an estimate for a sticky move, whose end is not noted
 */
record NotedMove(String name, String node, boolean promoted, ChangeNote note, Instant end) {
  private static final Duration USUAL_LIMIT = Duration.ofMinutes(2);

  /** How far the clock of a node may differ from the operator's. */
  static final Duration CLOCK_SKEW = Duration.ofSeconds(30);

  private static final Pattern TEXT =
      Pattern.compile(
          "(%s|%s)(\\S+) to (\\S+)(%s|%s)?"
              .formatted(
                  StoredText.MOVE_OF,
                  StoredText.SWITCHOVER_OF,
                  StoredText.DONE,
                  StoredText.TAKEN_BACK));

  /** Returns the last move of one of these names that was not taken back, or null. */
  static @Nullable NotedMove last(List<ChangeNote> notes, Set<String> names) {
    Deque<NotedMove> moves = new ArrayDeque<>();
    for (ChangeNote note : notes) {
      Matcher text = TEXT.matcher(String.valueOf(note.what()));
      if (!text.matches() || !names.contains(text.group(2))) {
        continue;
      }
      String node = text.group(3);
      String outcome = text.group(4);
      ChangeNote begun =
          outcome != null && !moves.isEmpty() && moves.getLast().node.equals(node)
              ? moves.removeLast().note
              : note;
      if (!StoredText.TAKEN_BACK.equals(outcome)) {
        boolean promoted = text.group(1).equals(StoredText.SWITCHOVER_OF);
        Instant end = outcome == null ? note.at().plus(USUAL_LIMIT) : note.at();
        moves.add(new NotedMove(text.group(2), node, promoted, begun, end));
      }
    }
    return moves.peekLast();
  }

  /** Returns whether an instance that is active since then has run ever since this move. */
  boolean hasLasted(Instant activeSince) {
    return !activeSince.isAfter(end.plus(CLOCK_SKEW));
  }
}
