package io.pacekeeper.core.admin;

import java.util.Collection;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/** Finds the name that somebody may have meant. */
public final class SpellingSuggestion {
  private SpellingSuggestion() {}

  /**
   * Returns {@code " (did you mean status?)"} if one of the known names is spelled nearly like this
   * one, else nothing. Names that differ in a number alone, such as node1 and node9, are different
   * things rather than typing errors.
   */
  public static String of(String name, Collection<String> known) {
    @Nullable String nearest =
        known.stream()
            .filter(other -> distance(name, other) <= Math.max(1, name.length() / 3))
            .filter(other -> !letters(name).equals(letters(other)))
            .min(Comparator.comparingInt(other -> distance(name, other)))
            .orElse(null);
    return nearest == null ? "" : " (did you mean " + nearest + "?)";
  }

  private static String letters(String name) {
    return name.replaceAll("\\d", "");
  }

  /** Returns how many letters have to be added, removed or changed to make one word of another. */
  private static int distance(String word, String other) {
    int[] before = new int[other.length() + 1];
    for (int j = 0; j <= other.length(); j++) {
      before[j] = j;
    }
    for (int i = 1; i <= word.length(); i++) {
      int[] now = new int[other.length() + 1];
      now[0] = i;
      for (int j = 1; j <= other.length(); j++) {
        int changed = before[j - 1] + (word.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
        now[j] = Math.min(changed, Math.min(before[j], now[j - 1]) + 1);
      }
      before = now;
    }
    return before[other.length()];
  }
}
