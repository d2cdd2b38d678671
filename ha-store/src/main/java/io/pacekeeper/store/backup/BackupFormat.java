package io.pacekeeper.store.backup;

import com.google.common.base.Ascii;
import com.google.common.hash.Hashing;
import io.pacekeeper.api.HaException;
import io.pacekeeper.core.document.AccessDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.store.json.JsonArray;
import io.pacekeeper.store.json.JsonObject;
import io.pacekeeper.store.json.JsonReader;
import io.pacekeeper.store.json.JsonWriter;
import io.pacekeeper.store.json.UnknownFields;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The JSON format of a backup. Its checksum ignores white space and the order of fields. */
final class BackupFormat {
  private static final String TYPE = "pacekeeper-backup";
  private static final int FORMAT = 1;
  private static final String CHECKSUM = "sha256";

  private BackupFormat() {}

  static byte[] write(Backup backup) {
    JsonObject json =
        JsonWriter.empty()
            .text("type", TYPE)
            .number("format", FORMAT)
            .text("cluster", backup.cluster())
            .text("takenAt", backup.takenAt())
            .flag("protected", backup.wasProtected(), false)
            .text("retirement", backup.retirement())
            .node();
    if (!backup.users().isEmpty()) {
      JsonObject users = json.putObject("users");
      backup
          .users()
          .forEach(
              (user, role) -> users.putObject(user).put("role", Ascii.toLowerCase(role.name())));
    }
    JsonObject documents = json.putObject("documents");
    backup
        .documents()
        .forEach((key, document) -> documents.put(key.path(), write(backup, key, document)));
    return DocumentFormat.bytes(json.put(CHECKSUM, checksum(json)));
  }

  /** Returns a document with the unknown fields that the backup has for it. */
  static JsonObject write(Backup backup, DocumentKey key, Document document) {
    JsonObject json = DocumentFormat.write(document);
    backup.unknownFields().getOrDefault(key, UnknownFields.NONE).addTo(json);
    return json;
  }

  /** Reads a backup, or throws an {@link IllegalArgumentException} that says what is wrong. */
  static Backup read(byte[] bytes) {
    JsonObject json = DocumentFormat.parse(bytes);
    JsonReader fields = JsonReader.of(json);
    if (!TYPE.equals(json.get("type"))) {
      throw new IllegalArgumentException("pk cluster backup has not written it");
    }
    if (fields.integer("format") > FORMAT) {
      throw new HaException(
          "the backup has format %s, and this version reads formats up to %s: use a newer pk"
              .formatted(fields.integer("format"), FORMAT));
    }
    String expected = fields.text(CHECKSUM);
    json.remove(CHECKSUM);
    if (!expected.equals(checksum(json))) {
      throw new IllegalArgumentException(
          "its checksum is wrong, so it was damaged or edited"
              + (hasLargeNumber(json)
                  ? ", perhaps by a tool such as jq that rounds its fencing tokens"
                  : ""));
    }
    Map<DocumentKey, Document> documents = new HashMap<>();
    Map<DocumentKey, UnknownFields> unknown = new HashMap<>();
    fields
        .objects("documents", (path, one) -> one)
        .forEach((path, one) -> {
          DocumentKey key = key(path, one.word("type", Kind.class));
          documents.put(key, DocumentFormat.read(key.kind(), one));
          unknown.put(key, one.extras());
        });
    return new Backup(
        fields.text("cluster"),
        fields.instant("takenAt"),
        fields.flag("protected", false),
        json.has("users")
            ? fields.objects("users", (user, one) -> one.word("role", AccessDocument.Role.class))
            : Map.of(),
        fields.textOrNull("retirement"),
        documents,
        unknown);
  }

  private static DocumentKey key(String path, Kind kind) {
    DocumentKey key =
        new DocumentKey(kind, kind.isSingle() ? "" : path.substring(path.lastIndexOf('/') + 1));
    if (!Backup.KINDS.contains(kind) || !key.path().equals(path)) {
      throw new IllegalArgumentException(path + " does not belong in a backup");
    }
    return key;
  }

  private static boolean hasLargeNumber(@Nullable Object json) {
    return switch (json) {
      case Number number -> Math.abs(number.doubleValue()) > 0x1p53;
      case JsonObject object ->
          object.fields().values().stream().anyMatch(BackupFormat::hasLargeNumber);
      case JsonArray array -> array.stream().anyMatch(BackupFormat::hasLargeNumber);
      case null, default -> false;
    };
  }

  private static String checksum(JsonObject json) {
    return Hashing.sha256().hashBytes(DocumentFormat.bytes(sorted(json))).toString();
  }

  private static JsonObject sorted(JsonObject json) {
    JsonObject copy = new JsonObject();
    new TreeMap<>(json.fields()).forEach((name, value) -> copy.put(name, sortedValue(value)));
    return copy;
  }

  private static @Nullable Object sortedValue(@Nullable Object json) {
    return switch (json) {
      case JsonObject object -> sorted(object);
      case JsonArray array -> {
        JsonArray copy = new JsonArray();
        array.forEach(element -> copy.add(sortedValue(element)));
        yield copy;
      }
      case null, default -> json;
    };
  }
}
