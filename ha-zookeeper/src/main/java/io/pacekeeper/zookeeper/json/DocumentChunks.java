package io.pacekeeper.zookeeper.json;

import com.google.common.hash.Hashing;
import io.pacekeeper.core.document.DocumentKey.Kind;
import io.pacekeeper.store.json.DocumentFormat;
import io.pacekeeper.store.json.JsonObject;
import io.pacekeeper.store.json.JsonReader;
import io.pacekeeper.store.json.JsonWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * How a large document is stored. Its JSON is cut into chunks, each compressed with gzip and named
 * by its digest. The document's own znode lists the chunks.
 *
 * <p>The content decides where a chunk ends, so a change leaves the other chunks as they are. A
 * name always means the same bytes, so a reader needs only the chunks that it lacks, and can fetch
 * them one by one.
 *
 * <p>A document is cut into chunks above 64 KB, and its new chunks are written in one transaction.
 * {@link DocumentParts} reads the format that earlier versions used for large documents.
 */
public final class DocumentChunks {
  /** The size above which a document is stored in chunks. */
  public static final int THRESHOLD = 64 * 1024;

  /** The most JSON that one document may have. */
  public static final int MAX_BYTES = 64 * 1024 * 1024;

  /** The format of documents that point to other znodes. Older versions refuse it. */
  public static final int FORMAT = 2;

  private static final int MIN_CHUNK_BYTES = 16 * 1024;
  private static final int MAX_CHUNK_BYTES = 256 * 1024;

  /** A chunk ends where so many bits of a rolling hash are zero. */
  private static final int ZERO_BITS = 15;

  /** In a class of its own, because most nodes never cut a document. */
  private static final class ByteHashes {
    static final long[] ALL =
        IntStream.range(0, 256)
            .mapToLong(value -> Hashing.murmur3_128().hashInt(value).asLong())
            .toArray();
  }

  private static final Pattern NAME = Pattern.compile("chunk-[0-9a-f]{32}");

  private DocumentChunks() {}

  /** Cuts JSON into chunks, which are not compressed yet. */
  public static List<byte[]> cut(byte[] whole) {
    if (whole.length > MAX_BYTES) {
      throw new IllegalArgumentException("the document has more than 64 MB: use several clusters");
    }
    List<byte[]> chunks = new ArrayList<>();
    long hash = 0;
    for (int from = 0, end = 1; end <= whole.length; end++) {
      hash = (hash << 1) + ByteHashes.ALL[whole[end - 1] & 0xFF];
      int size = end - from;
      if (end == whole.length
          || size == MAX_CHUNK_BYTES
          || (size >= MIN_CHUNK_BYTES && Long.numberOfLeadingZeros(hash) >= ZERO_BITS)) {
        chunks.add(Arrays.copyOfRange(whole, from, end));
        from = end;
      }
    }
    return chunks;
  }

  public static String name(byte[] chunk) {
    return "chunk-" + Hashing.sha256().hashBytes(chunk).toString().substring(0, 32);
  }

  public static boolean isName(String name) {
    return NAME.matcher(name).matches();
  }

  /** Returns the content of the document's own znode. */
  public static byte[] header(Kind kind, List<String> names) {
    return DocumentFormat.bytes(
        JsonWriter.empty()
            .word("type", kind)
            .number("format", FORMAT)
            .textArray("chunks", names)
            .node());
  }

  /** Returns the chunks that a document's own znode lists; none if it is no such header. */
  public static List<String> names(JsonObject own) {
    List<String> names = hasItsFormat(own) ? JsonReader.of(own).textArray("chunks") : List.of();
    if (names.size() > MAX_BYTES / MIN_CHUNK_BYTES
        || !names.stream().allMatch(DocumentChunks::isName)) {
      throw new IllegalArgumentException("its list of chunks is damaged");
    }
    return names;
  }

  static boolean hasItsFormat(JsonObject json) {
    return json.get("format") instanceof Number format && format.longValue() == FORMAT;
  }

  public static byte[] compress(byte[] chunk) {
    ByteArrayOutputStream stored = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(stored)) {
      out.write(chunk);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return stored.toByteArray();
  }

  /** Returns the JSON of these chunks, after checking each one against its name. */
  public static byte[] join(List<String> names, Map<String, byte[]> stored) {
    ByteArrayOutputStream whole = new ByteArrayOutputStream();
    for (String name : names) {
      try (InputStream in =
          new GZIPInputStream(new ByteArrayInputStream(stored.getOrDefault(name, new byte[0])))) {
        byte[] chunk = in.readNBytes(MAX_BYTES - whole.size());
        if (!name(chunk).equals(name)) {
          throw new IOException("it has another digest");
        }
        whole.writeBytes(chunk);
      } catch (IOException e) {
        throw new IllegalArgumentException("its " + name + " is missing or damaged", e);
      }
    }
    return whole.toByteArray();
  }
}
