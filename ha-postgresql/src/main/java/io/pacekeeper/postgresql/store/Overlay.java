package io.pacekeeper.postgresql.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.store.json.JsonObject;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/**
 * The checkpoints that transactions have saved, as {@code jsonb}. That type cannot hold every text,
 * so values are in Base64.
 */
final class Overlay {
  private Overlay() {}

  static JsonObject write(Map<String, String> values) {
    JsonObject json = new JsonObject();
    values.forEach(
        (key, value) -> json.put(key, Base64.getEncoder().encodeToString(value.getBytes(UTF_8))));
    return json;
  }

  static Map<String, String> read(String json) {
    Map<String, String> values = new HashMap<>();
    JsonObject encoded = DocumentFormat.parse(json.getBytes(UTF_8));
    for (String key : encoded.fields().keySet()) {
      values.put(key, new String(Base64.getDecoder().decode(encoded.text(key)), UTF_8));
    }
    return values;
  }

  static CheckpointsDocument laidOver(CheckpointsDocument stored, String json, Instant savedAt) {
    Instant before = stored.savedAt();
    return stored.withValues(
        CheckpointsDocument.changed(stored.values(), read(json)),
        before != null && before.isAfter(savedAt) ? before : savedAt);
  }
}
