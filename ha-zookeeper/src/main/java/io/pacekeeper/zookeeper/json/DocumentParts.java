package io.pacekeeper.zookeeper.json;

import io.pacekeeper.store.json.JsonArray;
import io.pacekeeper.store.json.JsonObject;
import io.pacekeeper.store.json.JsonReader;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the older form of a large document. {@link DocumentChunks} has replaced it.
 *
 * <p>The document's own znode keeps the small fields and as much of the rest as fits. Its children
 * {@code part-0}, {@code part-1} and so on hold the rest in order, each as a JSON object. An entry
 * such as a resource is not cut unless it is large itself. All parts carry a digest of the whole
 * document, so a reader can tell whether they belong together.
 */
public final class DocumentParts {

  private static final int MAX_PARTS = 1_000;
  private static final String PREFIX = "part-";

  private DocumentParts() {}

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
    if (!name.startsWith(PREFIX)) {
      return -1;
    }
    String digits = name.substring(PREFIX.length());
    return digits.matches("0|[1-9][0-9]{0,4}") ? Integer.parseInt(digits) : -1;
  }

  /** Returns whether a child of a document's znode belongs to the document. */
  public static boolean isPartOrChunk(String name) {
    return number(name) >= 0 || DocumentChunks.isName(name);
  }

  /** Takes the header off the JSON of a document's own znode; null if the document is whole. */
  public static @Nullable Header takeHeader(JsonObject main) {
    if (!main.has("parts")) {
      return null;
    }
    if (!(main.get("parts") instanceof JsonObject object)) {
      throw new IllegalArgumentException("the field 'parts' should be an object");
    }
    main.remove("parts");
    JsonReader fields = JsonReader.of(object);
    int count = fields.integer("count");
    if (count < 0 || count > MAX_PARTS) {
      throw new IllegalArgumentException(
          "its number of parts should be 0 to " + MAX_PARTS + ", but is " + count);
    }
    return new Header(count, fields.text("stamp"));
  }

  /** Adds the content of a part to what was before it; the part has to be of the same writing. */
  public static void join(JsonObject before, Header header, int number, JsonObject part) {
    JsonReader fields = JsonReader.of(part);
    if (!fields.text("stamp").equals(header.stamp()) || fields.integer("part") != number) {
      throw new IllegalArgumentException(
          "its part " + number + " belongs to another version of the document");
    }
    if (!(part.get("content") instanceof JsonObject content)) {
      throw new IllegalArgumentException("its part " + number + " has no content");
    }
    merge(before, content);
  }

  private static void merge(JsonObject before, JsonObject content) {
    for (Map.Entry<String, @Nullable Object> field : content.fields().entrySet()) {
      Object there = before.get(field.getKey());
      if (!before.has(field.getKey())) {
        before.put(field.getKey(), field.getValue());
      } else if (there instanceof JsonObject object
          && field.getValue() instanceof JsonObject more) {
        merge(object, more);
      } else if (there instanceof JsonArray array && field.getValue() instanceof JsonArray more) {
        array.addAll(more);
      } else {
        throw new IllegalArgumentException("two parts have the field '" + field.getKey() + "'");
      }
    }
  }
}
