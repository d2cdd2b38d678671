package io.pacekeeper.store.json;

import java.util.Collection;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Builds a JSON object, with the fields in the order of the calls. Default, empty and null values
 * are left out to keep documents small.
 */
public final class JsonWriter {
  private final JsonObject node;

  private JsonWriter(JsonObject node) {
    this.node = node;
  }

  public static JsonWriter empty() {
    return new JsonWriter(new JsonObject());
  }

  /** Wraps an existing object, so that it can be nested in another. */
  public static JsonWriter of(JsonObject node) {
    return new JsonWriter(node);
  }

  public JsonObject node() {
    return node;
  }

  /**
   * Puts a value as a string, unless it is null. Used for order numbers, durations and times too.
   */
  public JsonWriter text(String name, @Nullable Object value) {
    if (value != null) {
      node.put(name, value.toString());
    }
    return this;
  }

  /** Puts a text unless it is the default. */
  public JsonWriter text(String name, Object value, Object absent) {
    return value.equals(absent) ? this : text(name, value);
  }

  public JsonWriter number(String name, long value) {
    node.put(name, value);
    return this;
  }

  public JsonWriter number(String name, long value, long absent) {
    return value == absent ? this : number(name, value);
  }

  public JsonWriter flag(String name, boolean value, boolean absent) {
    if (value != absent) {
      node.put(name, value);
    }
    return this;
  }

  /** Puts a constant as its lower-case name. */
  public JsonWriter word(String name, Enum<?> value) {
    node.put(name, wordOf(value));
    return this;
  }

  public JsonWriter word(String name, Enum<?> value, Enum<?> absent) {
    return value == absent ? this : word(name, value);
  }

  public static String wordOf(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }

  /** Puts an object, empty or not. */
  public JsonWriter object(String name, JsonWriter value) {
    node.put(name, value.node);
    return this;
  }

  /** Puts an object unless it is empty. */
  JsonWriter objectUnlessEmpty(String name, JsonWriter value) {
    return value.node.fields().isEmpty() ? this : object(name, value);
  }

  /** Puts an object with an object for each entry, empty or not. */
  public <T> JsonWriter objects(
      String name, Map<String, T> entries, BiConsumer<JsonWriter, T> writer) {
    JsonWriter all = empty();
    entries.forEach((key, value) -> {
      JsonWriter one = empty();
      writer.accept(one, value);
      all.object(key, one);
    });
    return object(name, all);
  }

  /** Puts an object of texts unless it is empty. */
  public JsonWriter texts(String name, Map<String, String> entries) {
    JsonWriter all = empty();
    entries.forEach(all::text);
    return objectUnlessEmpty(name, all);
  }

  /** Puts an object of whole numbers unless it is empty. */
  JsonWriter numbers(String name, Map<String, Integer> entries) {
    JsonWriter all = empty();
    entries.forEach(all::number);
    return objectUnlessEmpty(name, all);
  }

  /** Puts an array of objects unless it is empty. */
  public <T> JsonWriter array(
      String name, Collection<T> elements, BiConsumer<JsonWriter, T> writer) {
    if (!elements.isEmpty()) {
      var array = node.putArray(name);
      for (T element : elements) {
        JsonWriter one = empty();
        writer.accept(one, element);
        array.add(one.node);
      }
    }
    return this;
  }

  /** Puts an array of texts unless it is empty. */
  public JsonWriter textArray(String name, Collection<String> elements) {
    if (!elements.isEmpty()) {
      var array = node.putArray(name);
      elements.forEach(array::add);
    }
    return this;
  }

  /** Puts an array of numbers unless it is empty. */
  public JsonWriter numberArray(String name, Collection<Integer> elements) {
    if (!elements.isEmpty()) {
      var array = node.putArray(name);
      elements.forEach(array::add);
    }
    return this;
  }
}
