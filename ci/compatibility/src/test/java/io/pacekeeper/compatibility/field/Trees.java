package io.pacekeeper.compatibility.field;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.store.json.JsonObject;
import io.pacekeeper.store.json.JsonReader;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Converts between the store's trees and Jackson's, which are easier to edit. */
final class Trees {
  private static final ObjectMapper JSON = new ObjectMapper();

  private Trees() {}

  static ObjectNode parse(byte[] bytes) {
    try {
      return (ObjectNode) JSON.readTree(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static ObjectNode editable(JsonObject json) {
    return parse(DocumentFormat.bytes(json));
  }

  static byte[] bytes(ObjectNode json) {
    return json.toString().getBytes(UTF_8);
  }

  static JsonObject stored(ObjectNode json) {
    return DocumentFormat.parse(bytes(json));
  }

  static JsonReader reader(ObjectNode json) {
    return JsonReader.of(stored(json));
  }
}
