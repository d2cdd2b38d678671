package io.pacekeeper.api;

import io.pacekeeper.api.StatusHealth.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Formats the line {@code Health:} of the status, which names the problems that fit into it. Those
 * that do not fit, or have a remedy, follow in full on lines of their own.
 */
final class HealthText {
  private static final int MAX_LENGTH = 200;

  /** The room for the end of the line, such as {@code ; 12 more below)}. */
  private static final int END = 20;

  private HealthText() {}

  static String of(StatusHealth health) {
    String start = "  * Health: " + health.health().name().toLowerCase(Locale.ROOT);
    List<String> named = new ArrayList<>();
    StringBuilder details = new StringBuilder();
    int room = MAX_LENGTH - END - start.length();
    for (Problem problem : health.details()) {
      int needed = problem.cause().length() + "; ".length();
      boolean fits = needed <= room;
      if (fits) {
        named.add(problem.cause());
        room -= needed;
      }
      if (!fits || problem.remedy() != null) {
        details.append("    * ").append(problem.text()).append('\n');
      }
    }
    int more = health.details().size() - named.size();
    if (more > 0) {
      named.add(named.isEmpty() ? "see below" : more + " more below");
    }
    return start + (named.isEmpty() ? "" : " (" + String.join("; ", named) + ")") + "\n" + details;
  }
}
