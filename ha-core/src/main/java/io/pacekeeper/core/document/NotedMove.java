package io.pacekeeper.core.document;

import io.pacekeeper.api.internal.StoredText;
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
 * An operator's move or switchover, parsed from the list of recent changes in the directives. That
 * list is the only record of a move that is not sticky.
 *
 * @param name the resource, group or shard, as the operator named it
 * @param note who requested the move, and when
 * @param end when the move finished; an estimate for a sticky move, whose end is not recorded
 */
public record NotedMove(String name, String node, boolean promoted, ChangeNote note, Instant end) {
  private static final Duration USUAL_LIMIT = Duration.ofMinutes(2);

  /** The assumed maximum difference between a node's clock and an operator's. */
  public static final Duration CLOCK_SKEW = Duration.ofSeconds(30);

  private static final Pattern TEXT =
      Pattern.compile(
          "(%s|%s)(\\S+) to (\\S+)(%s|%s)?"
              .formatted(
                  StoredText.MOVE_OF,
                  StoredText.SWITCHOVER_OF,
                  StoredText.DONE,
                  StoredText.TAKEN_BACK));

  /**
   * Returns the last move of any of {@code names} that was not undone, or null if there is none.
   */
  public static @Nullable NotedMove last(List<ChangeNote> notes, Set<String> names) {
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

  /**
   * Returns whether an instance has been running ever since this move, which means that its start
   * at {@code activeSince} was no later than the end of the move.
   */
  public boolean hasLasted(Instant activeSince) {
    return !activeSince.isAfter(end.plus(CLOCK_SKEW));
  }
}
