package io.pacekeeper.store.json;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of a JSON object strictly. A missing required field or a field of the wrong type
 * causes an {@link IllegalArgumentException} that names it. Fields that are never read become the
 * {@link #extras}.
 */
public final class JsonReader {
  private static final String A_DURATION = "a duration such as PT20S";

  private final JsonObject node;
  private final String path;
  private final Set<String> asked = new HashSet<>();
  private final Map<String, JsonReader> children = new HashMap<>();

  private JsonReader(JsonObject node, String path) {
    this.node = node;
    this.path = path;
  }

  public static JsonReader of(JsonObject node) {
    return new JsonReader(node, "");
  }

  /** Returns the names of the fields. */
  NavigableSet<String> names() {
    return new TreeSet<>(node.fields().keySet());
  }

  public String text(String name) {
    return required(name, textOrNull(name));
  }

  public @Nullable String textOrNull(String name) {
    Object value = get(name);
    if (value == null) {
      return null;
    }
    if (!(value instanceof String text)) {
      throw wrong(name, "text", value);
    }
    return text;
  }

  long number(String name) {
    return number(name, required(name, get(name)));
  }

  long number(String name, long absent) {
    Object value = get(name);
    return value == null ? absent : number(name, value);
  }

  private long number(String name, Object value) {
    if (!(value instanceof Integer || value instanceof Long)) {
      throw wrong(name, "a whole number", value);
    }
    return ((Number) value).longValue();
  }

  public int integer(String name) {
    return integer(name, required(name, get(name)));
  }

  @Nullable Integer integerOrNull(String name) {
    Object value = get(name);
    return value == null ? null : Integer.valueOf(integer(name, value));
  }

  int integer(String name, int absent) {
    Object value = get(name);
    return value == null ? absent : integer(name, value);
  }

  private int integer(String name, @Nullable Object value) {
    if (!(value instanceof Integer || value instanceof Long)
        || ((Number) value).longValue() != ((Number) value).intValue()) {
      throw wrong(name, "a whole number of at most 32 bits", value);
    }
    return ((Number) value).intValue();
  }

  public boolean flag(String name, boolean absent) {
    Object value = get(name);
    if (value == null) {
      return absent;
    }
    if (!(value instanceof Boolean flag)) {
      throw wrong(name, "true or false", value);
    }
    return flag;
  }

  Duration duration(String name) {
    return parsed(name, Duration::parse, A_DURATION);
  }

  Duration duration(String name, Duration absent) {
    return parsed(name, absent, Duration::parse, A_DURATION);
  }

  public Instant instant(String name) {
    return parsed(name, Instant::parse, "a time such as 2026-01-31T23:59:59Z");
  }

  public @Nullable Instant instantOrNull(String name) {
    return textOrNull(name) == null ? null : instant(name);
  }

  public <E extends Enum<E>> E word(String name, Class<E> words) {
    String text = text(name);
    for (E constant : words.getEnumConstants()) {
      if (JsonWriter.wordOf(constant).equals(text)) {
        return constant;
      }
    }
    return parse(name, text, wrong -> wordOf(words, wrong), oneOf(words));
  }

  public <E extends Enum<E>> E word(String name, Class<E> words, E absent) {
    return textOrNull(name) == null ? absent : word(name, words);
  }

  private static <E extends Enum<E>> String oneOf(Class<E> words) {
    return Arrays.stream(words.getEnumConstants())
        .map(JsonWriter::wordOf)
        .collect(Collectors.joining(", ", "one of ", ""));
  }

  /** Returns the constant with this lower-case name. */
  static <E extends Enum<E>> E wordOf(Class<E> words, String text) {
    for (E constant : words.getEnumConstants()) {
      if (JsonWriter.wordOf(constant).equals(text)) {
        return constant;
      }
    }
    throw new IllegalArgumentException("'" + text + "' should be " + oneOf(words));
  }

  /** Reads a text field with a parser that throws on invalid input. */
  <T> T parsed(String name, Function<String, T> parser, String expected) {
    return parse(name, text(name), parser, expected);
  }

  private <T> T parsed(String name, T absent, Function<String, T> parser, String expected) {
    String text = textOrNull(name);
    return text == null ? absent : parse(name, text, parser, expected);
  }

  private <T> T parse(String name, String text, Function<String, T> parser, String expected) {
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException | DateTimeException | ArithmeticException refused) {
      throw new IllegalArgumentException(
          "the field '" + path + name + "' should be " + expected + ", but is '" + text + "'",
          refused);
    }
  }

  /** Reads an object of integers. A missing field gives an empty map. */
  SortedMap<String, Integer> integers(String name) {
    SortedMap<String, Integer> result = new TreeMap<>();
    JsonReader object = objectOrNull(name);
    if (object != null) {
      for (String key : object.names()) {
        result.put(key, object.integer(key));
      }
    }
    return result;
  }

  /** Returns the object in a field. */
  public JsonReader object(String name) {
    return required(name, objectOrNull(name));
  }

  /** Returns the object in a field, or null if there is none. */
  public @Nullable JsonReader objectOrNull(String name) {
    Object value = get(name);
    if (value == null) {
      return null;
    }
    if (!(value instanceof JsonObject object)) {
      throw wrong(name, "an object", value);
    }
    JsonReader child = new JsonReader(object, path + name + ".");
    children.put(name, child);
    return child;
  }

  /** Reads an object of objects. A missing field gives an empty map. */
  public <T> SortedMap<String, T> objects(String name, Entry<T> entry) {
    SortedMap<String, T> result = new TreeMap<>();
    JsonReader object = objectOrNull(name);
    if (object != null) {
      for (String key : object.names()) {
        result.put(key, entry.read(key, object.object(key)));
      }
    }
    return result;
  }

  /** Reads an object of strings. A missing field gives an empty map. */
  public SortedMap<String, String> texts(String name) {
    SortedMap<String, String> result = new TreeMap<>();
    JsonReader object = objectOrNull(name);
    if (object != null) {
      for (String key : object.names()) {
        result.put(key, object.text(key));
      }
    }
    return result;
  }

  /** Reads an array of objects. A missing field gives an empty list. */
  public <T> List<T> array(String name, Function<JsonReader, T> element) {
    List<T> result = new ArrayList<>();
    for (Object value : elements(name)) {
      if (!(value instanceof JsonObject object)) {
        throw wrong(name, "an array of objects", value);
      }
      result.add(element.apply(new JsonReader(object, path + name + "[" + result.size() + "].")));
    }
    return result;
  }

  /** Reads an array of strings. A missing field gives an empty list. */
  public List<String> textArray(String name) {
    List<String> result = new ArrayList<>();
    for (Object value : elements(name)) {
      if (!(value instanceof String text)) {
        throw wrong(name, "an array of texts", value);
      }
      result.add(text);
    }
    return result;
  }

  /** Reads an array of integers. A missing field gives an empty list. */
  public List<Integer> integerArray(String name) {
    List<Integer> result = new ArrayList<>();
    for (Object value : elements(name)) {
      result.add(integer(name, value));
    }
    return result;
  }

  private List<?> elements(String name) {
    Object value = get(name);
    if (value == null) {
      return List.of();
    }
    if (!(value instanceof JsonArray array)) {
      throw wrong(name, "an array", value);
    }
    return array;
  }

  /** Returns the fields that were never read, including those of the nested objects that were. */
  public UnknownFields extras() {
    if (asked.size() == node.fields().size() && children.isEmpty()) {
      return UnknownFields.NONE;
    }
    Map<String, @Nullable Object> fields = new LinkedHashMap<>(node.fields());
    fields.keySet().removeAll(asked);
    Map<String, UnknownFields> nested = new HashMap<>();
    children.forEach((name, child) -> {
      UnknownFields inside = child.extras();
      if (!inside.isEmpty()) {
        nested.put(name, inside);
      }
    });
    return fields.isEmpty() && nested.isEmpty()
        ? UnknownFields.NONE
        : new UnknownFields(fields, nested);
  }

  private @Nullable Object get(String name) {
    Object value = node.get(name);
    if (value != null || node.has(name)) {
      asked.add(name);
    }
    return value;
  }

  private <T> T required(String name, @Nullable T value) {
    if (value == null) {
      throw new IllegalArgumentException("the field '" + path + name + "' is missing");
    }
    return value;
  }

  private IllegalArgumentException wrong(String name, String expected, @Nullable Object value) {
    String type =
        switch (value) {
          case null -> "null";
          case String _ -> "string";
          case Number _ -> "number";
          case Boolean _ -> "boolean";
          case JsonArray _ -> "array";
          default -> "object";
        };
    return new IllegalArgumentException(
        "the field '%s%s' should be %s, but is of type %s".formatted(path, name, expected, type));
  }

  /** Reads one named object. */
  @FunctionalInterface
  public interface Entry<T> {
    T read(String name, JsonReader fields);
  }
}
