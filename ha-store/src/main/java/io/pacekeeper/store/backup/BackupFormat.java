package io.pacekeeper.store.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Ascii;
import com.google.common.collect.Iterables;
import com.google.common.hash.Hashing;
import io.pacekeeper.api.HaException;
import io.pacekeeper.core.document.AccessDocument;
import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.store.json.JsonReader;
import io.pacekeeper.store.json.JsonWriter;
import io.pacekeeper.store.json.UnknownFields;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** The JSON format of a backup. Its checksum ignores white space and the order of fields. */
final class BackupFormat {
  private static final String TYPE = "pacekeeper-backup";
  private static final int FORMAT = 1;
  private static final String CHECKSUM = "sha256";

  private BackupFormat() {}

  static byte[] write(Backup backup) {
    ObjectNode json =
        JsonWriter.empty()
            .text("type", TYPE)
            .number("format", FORMAT)
            .text("cluster", backup.cluster())
            .text("takenAt", backup.takenAt())
            .flag("protected", backup.wasProtected(), false)
            .text("retirement", backup.retirement())
            .node();
    if (!backup.users().isEmpty()) {
      ObjectNode users = json.putObject("users");
      backup
          .users()
          .forEach(
              (user, role) -> users.putObject(user).put("role", Ascii.toLowerCase(role.name())));
    }
    ObjectNode documents = json.putObject("documents");
    backup
        .documents()
        .forEach((key, document) -> documents.set(key.path(), write(backup, key, document)));
    return DocumentFormat.bytes(json.put(CHECKSUM, checksum(json)));
  }

  /** Returns a document with the unknown fields that the backup has for it. */
  static ObjectNode write(Backup backup, DocumentKey key, Document document) {
    ObjectNode json = DocumentFormat.write(document);
    backup.unknownFields().getOrDefault(key, UnknownFields.NONE).addTo(json);
    return json;
  }

  /** Reads a backup, or throws an {@link IllegalArgumentException} that says what is wrong. */
  static Backup read(byte[] bytes) {
    ObjectNode json = DocumentFormat.parse(bytes);
    JsonReader fields = JsonReader.of(json);
    if (!TYPE.equals(json.path("type").textValue())) {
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

  private static boolean hasLargeNumber(JsonNode json) {
    return Math.abs(json.doubleValue()) > 0x1p53
        || Iterables.any(json, BackupFormat::hasLargeNumber);
  }

  private static String checksum(JsonNode json) {
    return Hashing.sha256().hashBytes(DocumentFormat.bytes(sorted(json))).toString();
  }

  private static JsonNode sorted(JsonNode json) {
    if (json instanceof ObjectNode object) {
      Map<String, JsonNode> fields = new TreeMap<>();
      object.properties().forEach(field -> fields.put(field.getKey(), sorted(field.getValue())));
      return object.objectNode().setAll(fields);
    } else if (json instanceof ArrayNode array) {
      ArrayNode copy = array.arrayNode();
      array.forEach(element -> copy.add(sorted(element)));
      return copy;
    }
    return json;
  }
}
