package io.pacekeeper.agents.tools;

import io.pacekeeper.core.document.NodeDocument;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The name of a value that agents read and write.
 *
 * @param node empty for a value of the whole cluster
 */
record Attribute(Scope scope, String node, String name) {
  /** What the names and values of one scope and node may take, so that documents stay small. */
  private static final int MAX_CHARACTERS = 32_000;

  /** Where a value is kept. */
  enum Scope {
    TRANSIENT("status"),
    PERMANENT("nodes"),
    CAPACITY("nodes"),
    CLUSTER("crm_config");

    /** Pacemaker's name for it. */
    final String section;

    Scope(String section) {
      this.section = section;
    }
  }

  boolean isScore() {
    return name.startsWith(NodeDocument.Transients.SCORE);
  }

  String key() {
    return scope + "/" + node + "/" + name;
  }

  /** Returns values in which this has another value, or none for null. */
  Map<String, String> set(Map<String, String> before, @Nullable String value) throws ToolFailure {
    Map<String, String> after = new TreeMap<>(before);
    if (value == null) {
      after.remove(name);
      return after;
    }
    after.put(name, value);
    if (after.entrySet().stream()
            .mapToInt(one -> one.getKey().length() + one.getValue().length())
            .sum()
        > MAX_CHARACTERS) {
      throw new ToolFailure(
          ToolFailure.ERROR,
          "with %s the attributes would have more than %s characters: delete some"
              .formatted(name, MAX_CHARACTERS));
    }
    return after;
  }
}
