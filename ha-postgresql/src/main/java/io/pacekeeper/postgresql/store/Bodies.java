package io.pacekeeper.postgresql.store;

import io.pacekeeper.core.document.Document;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.store.json.JsonObject;
import io.pacekeeper.store.json.JsonReader;
import io.pacekeeper.store.json.LastDocuments;
import io.pacekeeper.store.json.UnknownFields;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Set;
import java.util.function.Function;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the bodies of documents. Keeps each document's last body, to write its
 * unknown fields back, and to parse no body twice. Thread-safe.
 */
public final class Bodies {
  private static final int COMPRESS_ABOVE = 64 << 10;
  private static final int MAX_BYTES = 256 << 20;
  private static final byte GZIP = 0x1f;

  private final LastDocuments<Body> last = new LastDocuments<>(Body::extras, (old, now) -> now);
  private final int maxBytes;
  private final Function<byte[], JsonObject> parser;

  /** A document with its bytes in the store. */
  @SuppressWarnings("ArrayRecordComponent") // The array is never changed.
  record Body(byte[] bytes, Document document, UnknownFields extras) {}

  Bodies() {
    this(MAX_BYTES, DocumentFormat::parse);
  }

  /** Creates an instance that cannot read documents above {@code maxBytes}. */
  public Bodies(int maxBytes, Function<byte[], JsonObject> parser) {
    this.maxBytes = maxBytes;
    this.parser = parser;
  }

  int maxBytes() {
    return maxBytes;
  }

  /** Returns the unknown fields of a document as it was last read or written. */
  public UnknownFields unknownFields(DocumentKey key) {
    return last.unknownFields(key);
  }

  static Body encode(DocumentKey key, Document document, UnknownFields extras) {
    if (DocumentFormat.kindOf(document) != key.kind()) {
      throw new IllegalArgumentException(
          "a " + document.getClass().getSimpleName() + " cannot be stored as " + key);
    }
    JsonObject json = DocumentFormat.write(document);
    extras.addTo(json);
    byte[] bytes = DocumentFormat.bytes(json);
    if (bytes.length > MAX_BYTES) {
      throw new IllegalArgumentException(key + " has more than " + MAX_BYTES + " bytes");
    }
    // The server reads the roles, so they stay uncompressed.
    boolean plain = bytes.length <= COMPRESS_ABOVE || key.kind() == Kind.ACCESS;
    return new Body(plain ? bytes : compress(bytes), document, extras);
  }

  /**
   * Returns the document, or throws if it is unreadable.
   *
   * @param bytes null if the server has omitted a body that is too large
   */
  Document decode(DocumentKey key, byte @Nullable [] bytes) {
    if (bytes == null) {
      throw tooLarge();
    }
    Body body = known(key, bytes);
    if (body == null) {
      last.keys().remove(key);
      JsonReader fields = JsonReader.of(parser.apply(expand(bytes)));
      body = new Body(bytes, DocumentFormat.read(key.kind(), fields), fields.extras());
    }
    note(key, body);
    return body.document();
  }

  private @Nullable Body known(DocumentKey key, byte[] bytes) {
    // Most nodes have equal declarations.
    for (DocumentKey other : key.kind() == Kind.DECLARED ? last.keys() : Set.of(key)) {
      Body body = other.kind() == key.kind() ? last.get(other) : null;
      if (body != null && Arrays.equals(body.bytes(), bytes)) {
        return body;
      }
    }
    return null;
  }

  void note(DocumentKey key, Body body) {
    last.note(key, body);
  }

  /** Forgets the documents of a selection that do not exist. */
  void retain(Selection selection, Set<DocumentKey> existing) {
    last.keys().removeIf(key -> selection.includes(key) && !existing.contains(key));
  }

  private static byte[] compress(byte[] json) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
      out.write(json);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  private byte[] expand(byte[] bytes) {
    if (bytes.length == 0 || bytes[0] != GZIP) {
      return bytes;
    }
    try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
      byte[] json = in.readNBytes(maxBytes);
      if (in.read() >= 0) {
        throw tooLarge();
      }
      return json;
    } catch (IOException e) {
      throw new IllegalArgumentException("it cannot be decompressed: " + e.getMessage(), e);
    }
  }

  private IllegalArgumentException tooLarge() {
    return new IllegalArgumentException("it has more than " + maxBytes + " bytes");
  }
}
