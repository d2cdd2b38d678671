package io.pacekeeper.core.document;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The text of a move in the history, such as "ledger moves from node1 to node2 in transition 1.5:
 * node1 was lost". Other releases write and read this sentence too, so its form must not change.
 *
 * @param resource the resource or instance
 * @param transition the number of the transition, as {@link OrderNumber} prints it
 * @param reason why it has moved, in words for people
 */
public record MoveEntry(String resource, String from, String to, String transition, String reason) {
  private static final Pattern TEXT =
      Pattern.compile(
          "(\\S+) moves from (\\S+) to (\\S+) in transition (\\S+): (.*)", Pattern.DOTALL);

  /** Returns the text to store. */
  public String format() {
    return "%s moves from %s to %s in transition %s: %s"
        .formatted(resource, from, to, transition, reason);
  }

  /** Reads the text of an entry. Returns null if the text describes anything but one move. */
  public static @Nullable MoveEntry parse(String text) {
    Matcher move = TEXT.matcher(text);
    return move.matches()
        ? new MoveEntry(move.group(1), move.group(2), move.group(3), move.group(4), move.group(5))
        : null;
  }
}
