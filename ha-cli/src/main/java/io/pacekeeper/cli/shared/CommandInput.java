package io.pacekeeper.cli.shared;

import io.pacekeeper.api.HaException;
import io.pacekeeper.api.Names;
import io.pacekeeper.core.cib.AttributeValue;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Reads values from the command line. Bad ones are reported in one sentence. */
public final class CommandInput {
  /** Longer ones do not fit into nanoseconds. */
  private static final Duration MAX_DURATION = Duration.ofDays(100_000);

  private CommandInput() {}

  /**
   * Returns a duration such as {@code 500ms}, {@code 20s}, {@code 5m} or {@code 2h}.
   *
   * @param option the option that it was given to, such as {@code --wait}
   * @throws HaException if it is not a duration, not positive or unreasonably long
   */
  public static Duration duration(String option, String text) {
    Duration duration;
    try {
      duration = AttributeValue.duration(text);
    } catch (IllegalArgumentException notOne) {
      duration = Duration.ZERO;
    }
    if (!duration.isPositive() || duration.compareTo(MAX_DURATION) > 0) {
      throw new HaException(
          "invalid duration '%s' for %s: write it like 500ms, 20s, 5m, 2h or 7d"
              .formatted(text, option));
    }
    return duration;
  }

  /**
   * Parses {@code name=value} arguments into a map.
   *
   * @throws HaException if an argument has another form, or a name occurs twice
   */
  public static SortedMap<String, String> pairs(List<String> texts) {
    SortedMap<String, String> pairs = new TreeMap<>();
    for (String text : texts) {
      int equals = text.indexOf('=');
      if (equals < 1) {
        throw new HaException(
            "invalid setting '" + text + "': write NAME=VALUE, or NAME= to remove it");
      }
      String name = text.substring(0, equals);
      if (pairs.put(name, text.substring(equals + 1)) != null) {
        throw new HaException(
            name
                + " is set twice: remove one"
                + (name.startsWith("op.monitor.")
                    ? ", or give one monitor of a promotable clone role=Promoted"
                    : ""));
      }
    }
    return pairs;
  }

  /**
   * Returns the result of the supplier, and reports an IllegalArgumentException as bad input.
   *
   * @throws HaException with the message of that exception
   */
  public static <T> T checked(Supplier<T> supplier) {
    try {
      return supplier.get();
    } catch (IllegalArgumentException e) {
      throw new HaException(String.valueOf(e.getMessage()), e);
    }
  }

  /** Throws unless a new node can have this name. In its place, pcs also takes addresses. */
  public static void requireNodeName(String word) {
    if (word.contains(",") || word.startsWith("addr=")) {
      throw new HaException(
          "invalid node '%s': give only its name, with spaces between nodes; they meet in the store, and need no addresses"
              .formatted(word));
    }
    checked(() -> Names.requireValid("node", word));
  }

  /** Parses the value of a setting. An error names both the setting and the value. */
  public static <T> T value(String name, String text, Function<String, T> parser) {
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException e) {
      throw new HaException("invalid %s '%s': %s".formatted(name, text, e.getMessage()), e);
    }
  }
}
