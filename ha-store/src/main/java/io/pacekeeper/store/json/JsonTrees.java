package io.pacekeeper.store.json;

import java.io.ByteArrayOutputStream;
import java.io.StringWriter;
import java.util.Collection;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.PrettyPrinter;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.DefaultPrettyPrinter;

/** Reads and writes {@link JsonObject} trees with Jackson's streaming core. */
public final class JsonTrees {
  private static final int MAX_DEPTH = 1000;
  private static final int MAX_STRING_LENGTH = 20_000_000;

  /** Jackson 3 would write an emoji in other bytes, which would break the checksum of a backup. */
  private static final JsonFactory FACTORY =
      JsonFactory.builderWithJackson2Defaults()
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(MAX_DEPTH)
                  .maxStringLength(MAX_STRING_LENGTH)
                  .build())
          .streamWriteConstraints(
              StreamWriteConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .build();

  /** Text that is JSON already, and is written as it is. */
  public record Raw(String json) {}

  /** Converts a value that JSON has no type for, such as a record, to one that it has. */
  @FunctionalInterface
  public interface Form extends Function<Object, @Nullable Object> {}

  private JsonTrees() {}

  static JsonParser parser(byte[] bytes) {
    return FACTORY.createParser(ObjectReadContext.empty(), bytes);
  }

  /**
   * Reads one value. Returns null if there is none.
   *
   * @throws JacksonException if the bytes are not JSON, or past a limit
   */
  public static @Nullable Object read(byte[] bytes) {
    try (JsonParser parser = parser(bytes)) {
      Object value = parser.nextToken() == null ? null : read(parser);
      if (parser.nextToken() != null) {
        throw new StreamReadException(parser, "Trailing token after the value");
      }
      return value;
    }
  }

  private static @Nullable Object read(JsonParser parser) {
    return switch (parser.currentToken()) {
      case START_OBJECT -> {
        JsonObject object = new JsonObject();
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
          parser.nextToken();
          object.put(name, read(parser));
        }
        yield object;
      }
      case START_ARRAY -> {
        JsonArray array = new JsonArray();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
          array.add(read(parser));
        }
        yield array;
      }
      case VALUE_STRING -> parser.getString();
      case VALUE_NUMBER_INT -> parser.getNumberValue();
      // Keep the exact value, so that unknown fields are written back unchanged.
      case VALUE_NUMBER_FLOAT -> parser.getDecimalValue();
      case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
      default -> null;
    };
  }

  static byte[] bytes(JsonObject json) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator out = FACTORY.createGenerator(ObjectWriteContext.empty(), bytes)) {
      write(
          out,
          json,
          value -> {
            throw unknown(value);
          });
    }
    return bytes.toByteArray();
  }

  /** Returns a value on one line. */
  public static String line(Object value, Form form) {
    return text(value, form, ObjectWriteContext.empty());
  }

  /** Returns a value on as many lines as are readable. */
  static String pretty(Object value, Form form) {
    return text(
        value,
        form,
        new ObjectWriteContext.Base() {
          @Override
          public PrettyPrinter getPrettyPrinter() {
            return new DefaultPrettyPrinter();
          }
        });
  }

  private static String text(Object value, Form form, ObjectWriteContext context) {
    StringWriter text = new StringWriter();
    try (JsonGenerator out = FACTORY.createGenerator(context, text)) {
      write(out, value, form);
    }
    return text.toString();
  }

  /** Returns the exception for a value that a {@link Form} does not know. */
  public static IllegalStateException unknown(Object value) {
    return new IllegalStateException("JSON has no form for " + value.getClass());
  }

  // A switch on types would cost the start of a node and of its companion a generated class.
  private static void write(JsonGenerator out, @Nullable Object value, Form form) {
    if (value == null) {
      out.writeNull();
    } else if (value instanceof String text) {
      out.writeString(text);
    } else if (value instanceof Number number) {
      out.writeNumber(number.toString());
    } else if (value instanceof Boolean flag) {
      out.writeBoolean(flag);
    } else if (value instanceof JsonObject object) {
      write(out, object.fields(), form);
    } else if (value instanceof Map<?, ?> fields) {
      out.writeStartObject();
      for (Map.Entry<?, ?> field : fields.entrySet()) {
        out.writeName(String.valueOf(field.getKey()));
        write(out, field.getValue(), form);
      }
      out.writeEndObject();
    } else if (value instanceof Collection<?> elements) {
      out.writeStartArray();
      for (Object element : elements) {
        write(out, element, form);
      }
      out.writeEndArray();
    } else if (value instanceof Raw raw) {
      out.writeRawValue(raw.json());
    } else {
      write(out, form.apply(value), form);
    }
  }
}
