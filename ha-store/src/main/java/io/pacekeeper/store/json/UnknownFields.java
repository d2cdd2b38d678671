package io.pacekeeper.store.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;

/**
 * The fields of a stored document that a later version wrote and this version does not know. They
 * are set aside on reading and put back on writing, so that an older node does not undo the changes
 * of a newer one.
 *
 * @param fields the unknown fields of an object, by name
 * @param nested the unknown fields of its nested objects, by name
 */
public record UnknownFields(Map<String, JsonNode> fields, Map<String, UnknownFields> nested) {
  public static final UnknownFields NONE = new UnknownFields(Map.of(), Map.of());

  public UnknownFields {
    fields = Map.copyOf(fields);
    nested = Map.copyOf(nested);
  }

  boolean isEmpty() {
    return fields.isEmpty() && nested.isEmpty();
  }

  /**
   * Adds the fields to an object that is about to be written. Those of a nested object that no
   * longer exists are dropped.
   */
  public void addTo(ObjectNode target) {
    fields.forEach(target::putIfAbsent);
    nested.forEach((name, extras) -> {
      if (target.get(name) instanceof ObjectNode child) {
        extras.addTo(child);
      }
    });
  }
}
