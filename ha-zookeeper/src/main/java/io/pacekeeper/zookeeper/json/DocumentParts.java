package io.pacekeeper.zookeeper.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.store.json.JsonReader;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The older form of a large document. Every version reads it, and it is written only while the
 * cluster has members that cannot read {@link DocumentChunks}.
 *
 * <p>The document's own znode keeps the small fields and as much of the rest as fits. Its children
 * {@code part-0}, {@code part-1} and so on hold the rest in order, each as a JSON object. An entry
 * such as a resource is not cut unless it is large itself. All parts are written in one transaction
 * and carry a digest of the whole document, so a reader can tell whether they belong together.
 */
public final class DocumentParts {
  /** The size above which a document is split, and that no part exceeds unless one entry does. */
  static final int MAX_PART_BYTES = DocumentChunks.THRESHOLD;

  private static final int MAX_CONTENT = MAX_PART_BYTES - 1024;
  private static final int MAX_SMALL_FIELD = 4096;
  private static final int MAX_PARTS = 1_000;
  private static final String PREFIX = "part-";

  private final List<ObjectNode> bins = new ArrayList<>();
  private int free;

  private DocumentParts() {
    nextBin();
  }

  /**
   * The header of a split document.
   *
   * @param count how many parts there are beside the document's own znode
   * @param stamp what each part names
   */
  public record Header(int count, String stamp) {}

  /** Returns the name of a part below the document's znode. */
  public static String name(int part) {
    return PREFIX + part;
  }

  /** Returns the number of the part that has this name, or -1. */
  public static int number(String name) {
    String digits = name.startsWith(PREFIX) ? name.substring(PREFIX.length()) : "";
    return digits.matches("0|[1-9][0-9]{0,4}") ? Integer.parseInt(digits) : -1;
  }

  /** Returns whether a child of a document's znode belongs to the document. */
  public static boolean isPartOrChunk(String name) {
    return number(name) >= 0 || DocumentChunks.isName(name);
  }

  /** Returns what to store: first the document's own znode, then its parts, if it needs any. */
  public static List<byte[]> split(ObjectNode json) {
    return split(json, DocumentFormat.bytes(json));
  }

  /** Does the same for JSON that has been made into bytes already. */
  public static List<byte[]> split(ObjectNode json, byte[] whole) {
    if (whole.length <= MAX_PART_BYTES) {
      return List.of(whole);
    }
    DocumentParts parts = new DocumentParts();
    parts.addFields(List.of(), json, false);
    parts.addFields(List.of(), json, true);
    String stamp = stamp(whole);
    List<byte[]> result = new ArrayList<>();
    for (ObjectNode content : parts.bins) {
      ObjectNode stored = content;
      if (result.isEmpty()) {
        stored.putObject("parts").put("count", parts.bins.size() - 1).put("stamp", stamp);
      } else {
        stored = JsonNodeFactory.instance.objectNode();
        stored.put("stamp", stamp).put("part", result.size() - 1).set("content", content);
      }
      result.add(DocumentFormat.bytes(stored));
    }
    return result;
  }

  /** Takes the header off the JSON of a document's own znode; null if the document is whole. */
  public static @Nullable Header takeHeader(ObjectNode main) {
    JsonNode removed = main.remove("parts");
    if (removed == null) {
      return null;
    }
    if (!(removed instanceof ObjectNode object)) {
      throw new IllegalArgumentException("the field 'parts' should be an object");
    }
    JsonReader fields = JsonReader.of(object);
    int count = fields.integer("count");
    if (count < 0 || count > MAX_PARTS) {
      throw new IllegalArgumentException(
          "its number of parts should be 0 to " + MAX_PARTS + ", but is " + count);
    }
    return new Header(count, fields.text("stamp"));
  }

  /** Adds the content of a part to what was before it; the part has to be of the same writing. */
  public static void join(ObjectNode before, Header header, int number, ObjectNode part) {
    JsonReader fields = JsonReader.of(part);
    if (!fields.text("stamp").equals(header.stamp()) || fields.integer("part") != number) {
      throw new IllegalArgumentException(
          "its part " + number + " belongs to another version of the document");
    }
    if (!(part.get("content") instanceof ObjectNode content)) {
      throw new IllegalArgumentException("its part " + number + " has no content");
    }
    merge(before, content);
  }

  private static void merge(ObjectNode before, ObjectNode content) {
    for (Map.Entry<String, JsonNode> field : content.properties()) {
      JsonNode there = before.get(field.getKey());
      if (there == null) {
        before.set(field.getKey(), field.getValue());
      } else if (there instanceof ObjectNode object
          && field.getValue() instanceof ObjectNode more) {
        merge(object, more);
      } else if (there instanceof ArrayNode array && field.getValue() instanceof ArrayNode more) {
        array.addAll(more);
      } else {
        throw new IllegalArgumentException("two parts have the field '" + field.getKey() + "'");
      }
    }
  }

  private static String stamp(byte[] whole) {
    try {
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(whole);
      return HexFormat.of().formatHex(Arrays.copyOf(digest, 8));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java platform has SHA-256", e);
    }
  }

  private void addFields(List<String> path, ObjectNode json, boolean large) {
    for (Map.Entry<String, JsonNode> field : json.properties()) {
      int size = size(field.getKey(), field.getValue());
      if (size > MAX_SMALL_FIELD == large) {
        add(path, field.getKey(), field.getValue(), size);
      }
    }
  }

  private void add(List<String> path, String name, JsonNode value, int size) {
    if (size > free && size > MAX_CONTENT / 8 && value.isContainerNode()) {
      addInside(path, name, value);
      return;
    }
    takeRoom(size);
    objectAt(path).set(name, value);
  }

  private void addInside(List<String> path, String name, JsonNode value) {
    if (value instanceof ObjectNode object) {
      List<String> inside = new ArrayList<>(path);
      inside.add(name);
      for (Map.Entry<String, JsonNode> field : object.properties()) {
        add(inside, field.getKey(), field.getValue(), size(field.getKey(), field.getValue()));
      }
    } else {
      for (JsonNode element : value) {
        takeRoom(size("", element));
        arrayAt(path, name).add(element);
      }
    }
  }

  /** Makes sure that there is room for an entry, in a new bin if need be. */
  private void takeRoom(int size) {
    if (size > free && free < MAX_CONTENT) {
      nextBin();
    }
    free -= size;
  }

  private void nextBin() {
    bins.add(JsonNodeFactory.instance.objectNode());
    free = MAX_CONTENT;
  }

  private ObjectNode objectAt(List<String> path) {
    ObjectNode object = bins.get(bins.size() - 1);
    for (String name : path) {
      object = object.get(name) instanceof ObjectNode there ? there : object.putObject(name);
    }
    return object;
  }

  private ArrayNode arrayAt(List<String> path, String name) {
    ObjectNode object = objectAt(path);
    return object.get(name) instanceof ArrayNode there ? there : object.putArray(name);
  }

  private static int size(String name, JsonNode value) {
    return name.getBytes(StandardCharsets.UTF_8).length + DocumentFormat.bytes(value).length + 4;
  }
}
