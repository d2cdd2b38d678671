package io.pacekeeper.store.json;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A JSON object that keeps the order of its fields. A parsed value is null, a {@code String},
 * {@code Boolean} or {@code Number}, a {@link JsonArray}, or another object.
 *
 * <p>Jackson's own trees come with its mapper, and frameworks such as Hibernate change their
 * behaviour when they find that on the class path.
 */
public class JsonObject {
  private static final ClassValue<List<Method>> ACCESSORS =
      new ClassValue<>() {
        @Override
        protected List<Method> computeValue(Class<?> type) {
          List<Method> accessors =
              Arrays.stream(type.getRecordComponents()).map(RecordComponent::getAccessor).toList();
          accessors.forEach(accessor -> accessor.setAccessible(true));
          return accessors;
        }
      };

  private final Map<String, @Nullable Object> fields = new LinkedHashMap<>();

  /** Returns an object with a field for each component. The values are not converted. */
  public static JsonObject ofComponents(Record value) {
    JsonObject json = new JsonObject();
    for (Method accessor : ACCESSORS.get(value.getClass())) {
      try {
        json.put(accessor.getName(), accessor.invoke(value));
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("cannot call " + accessor, e);
      }
    }
    return json;
  }

  public Map<String, @Nullable Object> fields() {
    return Collections.unmodifiableMap(fields);
  }

  public boolean has(String name) {
    return fields.containsKey(name);
  }

  public @Nullable Object get(String name) {
    return fields.get(name);
  }

  /** Returns a string, number or boolean as text. Anything else, or no field, gives "". */
  public String text(String name) {
    Object value = fields.get(name);
    return value instanceof String || value instanceof Number || value instanceof Boolean
        ? value.toString()
        : "";
  }

  /** Sets a field. One that exists keeps its place. */
  public JsonObject put(String name, @Nullable Object value) {
    fields.put(name, value);
    return this;
  }

  public JsonObject putAll(JsonObject other) {
    fields.putAll(other.fields);
    return this;
  }

  /** Sets a field to an empty object, and returns that. */
  public JsonObject putObject(String name) {
    JsonObject object = new JsonObject();
    fields.put(name, object);
    return object;
  }

  /** Sets a field to an empty array, and returns that. */
  public JsonArray putArray(String name) {
    JsonArray array = new JsonArray();
    fields.put(name, array);
    return array;
  }

  public JsonObject remove(String... names) {
    for (String name : names) {
      fields.remove(name);
    }
    return this;
  }

  @Override
  public final boolean equals(@Nullable Object other) {
    return other instanceof JsonObject object && fields.equals(object.fields);
  }

  @Override
  public final int hashCode() {
    return fields.hashCode();
  }

  /** Returns the object as JSON on one line. */
  @Override
  public String toString() {
    return JsonTrees.line(this, Object::toString);
  }
}
