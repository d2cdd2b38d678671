package io.pacekeeper.agents.tools;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The options of a call, each under its first name. */
final class ToolOptions {
  private final Map<String, String> given = new HashMap<>();

  /**
   * Reads arguments.
   *
   * @param known the options, with spaces between them and {@code |} between the names of one. One
   *     that needs a value ends with {@code =}, and one that may have a value with {@code ?}
   */
  ToolOptions(List<String> arguments, String known) throws ToolFailure {
    Deque<String> left = new ArrayDeque<>(arguments);
    while (!left.isEmpty()) {
      String word = left.remove();
      if (!word.startsWith("-") || word.length() < 2) {
        throw new ToolFailure(ToolFailure.UNSUPPORTED, "with an argument that is no option");
      }
      boolean isLong = word.startsWith("--");
      int end = isLong ? (word + "=").indexOf('=') : 2;
      String option = find(word.substring(0, end), known);
      String value = end == word.length() ? null : word.substring(isLong ? end + 1 : end);
      if (value == null) {
        if (option.endsWith("=") && left.isEmpty()) {
          throw new ToolFailure(ToolFailure.USAGE, word + " needs a value");
        }
        boolean offered = !left.isEmpty() && !left.element().startsWith("-");
        value = option.endsWith("=") || (option.endsWith("?") && offered) ? left.remove() : "";
      } else if (!isLong && !option.matches(".*[=?]")) {
        left.push("-" + value); // As in -1X.
      }
      given.put(names(option).get(0), value);
    }
  }

  private static String find(String name, String known) throws ToolFailure {
    return Stream.of(known.split("\\s+"))
        .filter(option -> names(option).contains(name))
        .findFirst()
        .orElseThrow(() -> new ToolFailure(ToolFailure.UNSUPPORTED, name));
  }

  private static List<String> names(String option) {
    return List.of(option.split("[|=?]"));
  }

  boolean has(String name) {
    return given.containsKey(name);
  }

  @Nullable String value(String name) {
    return given.get(name);
  }

  /** Returns the value of an option, or another one if it is missing or empty. */
  String valueOr(String name, String otherwise) {
    String value = given.getOrDefault(name, "");
    return value.isEmpty() ? otherwise : value;
  }
}
