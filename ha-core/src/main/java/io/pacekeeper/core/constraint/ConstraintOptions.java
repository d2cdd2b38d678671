package io.pacekeeper.core.constraint;

import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Role;
import io.pacekeeper.core.policy.rule.Words;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The {@code NAME=VALUE} words of a constraint. Any that nobody has asked for is a mistake. */
public final class ConstraintOptions {
  private final Map<String, String> values = new LinkedHashMap<>();
  private final Set<String> asked = new LinkedHashSet<>();

  public ConstraintOptions(List<String> words) {
    for (String word : words) {
      String[] parts = word.split("=", 2);
      if (!word.matches("[^=\\s]+=\\S+")) {
        throw new IllegalArgumentException(
            "unexpected '" + word + "': write NAME=VALUE, without blanks");
      } else if (values.put(parts[0], parts[1]) != null) {
        throw new IllegalArgumentException(parts[0] + " is given twice: remove one");
      }
    }
  }

  public @Nullable String text(String name) {
    asked.add(name);
    return values.get(name);
  }

  public String text(String name, String absent) {
    return Objects.requireNonNullElse(text(name), absent);
  }

  public boolean flag(String name, boolean absent) {
    String text = text(name, String.valueOf(absent));
    Boolean flag = Words.truth(text);
    if (flag == null) {
      throw invalid(name, text, "true or false");
    }
    return flag;
  }

  /** Returns the option {@code score}, or else the given score. */
  public int score(String absent) {
    String text = text("score", absent);
    if (!text.matches("[+-]?(\\d{1,18}|INFINITY)")) {
      throw invalid("score", text, "a whole number, INFINITY or -INFINITY");
    }
    return Words.score(text);
  }

  public <E extends Enum<E>> E word(String name, E absent) {
    return among(
        name, text(name, absent.name()), List.of(absent.getDeclaringClass().getEnumConstants()));
  }

  /** Throws if an option was not asked for. */
  public void requireNoOthers() {
    for (String name : values.keySet()) {
      if (!asked.contains(name)) {
        throw new IllegalArgumentException(
            "unknown setting '%s'; settings: %s".formatted(name, String.join(", ", asked)));
      }
    }
  }

  /** Reads a role by its present or its former name. */
  public static Role role(String word) {
    return switch (word.toLowerCase(Locale.ROOT)) {
      case "master" -> Role.PROMOTED;
      case "slave" -> Role.UNPROMOTED;
      default -> among("role", word, List.of(Role.values()));
    };
  }

  /** Reads an action that can be ordered. */
  public static Operation action(String word) {
    return among(
        "action",
        word,
        List.of(Operation.START, Operation.STOP, Operation.PROMOTE, Operation.DEMOTE));
  }

  static <E extends Enum<E>> E among(String name, String word, List<E> all) {
    return all.stream()
        .filter(one -> one.name().equalsIgnoreCase(word))
        .findFirst()
        .orElseThrow(() ->
            invalid(
                name,
                word,
                "one of "
                    + all.stream()
                        .map(ConstraintOptions::lower)
                        .collect(Collectors.joining(", "))));
  }

  static String lower(Enum<?> word) {
    return word.name().toLowerCase(Locale.ROOT);
  }

  static IllegalArgumentException invalid(String name, String value, String valid) {
    return new IllegalArgumentException(
        "invalid %s '%s': it must be %s".formatted(name, value, valid));
  }
}
