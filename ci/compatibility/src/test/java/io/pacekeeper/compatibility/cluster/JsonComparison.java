package io.pacekeeper.compatibility.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds what a program that reads the JSON of a release would miss in the JSON of today. */
final class JsonComparison {
  /**
   * Differ between any two runs, or with the date: a job that waits becomes overdue. A node is away
   * since its lease was loaded into the store.
   */
  private static final Set<String> CHANGING =
      Set.of(
          ".lastUpdated",
          ".version",
          ".nodes.session",
          ".nodes.local",
          ".nodes.awaySince",
          ".jobs.state");

  /** Sentences for people: they may be reworded, and have to be there. */
  private static final Set<String> WORDED =
      Set.of(
          ".problems",
          ".warnings",
          ".warningDetails.text",
          ".instances.remedy",
          ".findings.text",
          ".findings.remedy",
          ".summary",
          ".diagnosis.cause",
          ".diagnosis.remedy",
          ".nodes.unguarded",
          ".nodes.waitsFor",
          ".nodes.verdict",
          ".nodes.remedy",
          ".nodes.terms.source");

  /** Arrays that may gain elements at any place, as those of a new check of {@code pk verify}. */
  private static final Set<String> GROWING = Set.of(".findings");

  /** Today's name of each field that the changelog has renamed. */
  private static final Map<String, String> RENAMED = Map.of("ailments", "problems");

  private final List<String> missing = new ArrayList<>();

  private JsonComparison() {}

  static List<String> missing(JsonNode released, JsonNode today) {
    JsonComparison comparison = new JsonComparison();
    comparison.compare("", released, today);
    return comparison.missing;
  }

  private void compare(String path, JsonNode released, JsonNode today) {
    if (released.getNodeType() != today.getNodeType()
        || (released.isArray() && released.size() > today.size())) {
      missing.add(path + ": was " + released + ", is " + today);
    } else if (released.isObject()) {
      compareFields(path, released, today);
    } else if (GROWING.contains(path)) {
      released.forEach(element -> find(path, element, today));
    } else if (released.isArray()) {
      for (int i = 0; i < released.size(); i++) {
        compare(path + "[" + i + "]", released.get(i), today.get(i));
      }
    } else if (!released.equals(today) && !WORDED.contains(plain(path))) {
      missing.add(path + ": was " + released + ", is " + today);
    }
  }

  private void find(String path, JsonNode released, JsonNode elements) {
    for (JsonNode element : elements) {
      JsonComparison attempt = new JsonComparison();
      attempt.compare(path + "[0]", released, element);
      if (attempt.missing.isEmpty()) {
        return;
      }
    }
    missing.add(path + ": has no " + released);
  }

  private void compareFields(String path, JsonNode released, JsonNode today) {
    for (Map.Entry<String, JsonNode> field : released.properties()) {
      String name = RENAMED.getOrDefault(field.getKey(), field.getKey());
      JsonNode now = today.get(name);
      if (now == null) {
        missing.add(path + "." + name + ": gone");
      } else if (!CHANGING.contains(plain(path + "." + name))) {
        compare(path + "." + name, field.getValue(), now);
      }
    }
  }

  /** Returns the path without the places in arrays. */
  private static String plain(String path) {
    return path.replaceAll("\\[\\d+]", "");
  }
}
