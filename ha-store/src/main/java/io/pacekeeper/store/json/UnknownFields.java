package io.pacekeeper.store.json;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a stored document that a later version wrote and this version does not know. They
 * are set aside on reading and put back on writing, so that an older node does not undo the changes
 * of a newer one.
 *
 * @param fields the unknown fields of an object, by name
 * @param nested the unknown fields of its nested objects, by name
 */
public record UnknownFields(
    Map<String, @Nullable Object> fields, Map<String, UnknownFields> nested) {
  public static final UnknownFields NONE = new UnknownFields(Map.of(), Map.of());

  public UnknownFields {
    fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields)); // A value may be null.
    nested = Map.copyOf(nested);
  }

  /** Returns a copy with another text in a field, or without that field if the text is null. */
  public UnknownFields with(String name, @Nullable String text) {
    Map<String, @Nullable Object> all = new LinkedHashMap<>(fields);
    all.remove(name);
    if (text != null) {
      all.put(name, text);
    }
    return new UnknownFields(all, nested);
  }

  boolean isEmpty() {
    return fields.isEmpty() && nested.isEmpty();
  }

  /**
   * Adds the fields to an object that is about to be written. Those of a nested object that no
   * longer exists are dropped.
   */
  public void addTo(JsonObject target) {
    fields.forEach((name, value) -> {
      if (!target.has(name)) {
        target.put(name, value);
      }
    });
    nested.forEach((name, extras) -> {
      if (target.get(name) instanceof JsonObject child) {
        extras.addTo(child);
      }
    });
  }
}
