package io.pacekeeper.runtime.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a small file or pipe that a user supplies, such as a password file. */
public final class TextFile {
  private static final int MAX_TEXT_BYTES = 1_000_000;
  private static final String NOT_UTF_8 = "it is not text in UTF-8: save it as UTF-8";

  private TextFile() {}

  /**
   * Returns the file's text, without the byte order mark that some editors write.
   *
   * @throws IOException if the file is unreadable, too large or not in UTF-8; the message never
   *     quotes the content
   */
  public static String read(Path file) throws IOException {
    String text;
    try {
      text = UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes(file, MAX_TEXT_BYTES))).toString();
    } catch (CharacterCodingException e) {
      throw new IOException(NOT_UTF_8, e);
    }
    // Refuse UTF-16 that has no byte order mark. Such a file can decode as valid UTF-8, but the
    // result contains control characters such as NUL.
    if (text.chars().anyMatch(sign -> sign < '\t')) {
      throw new IOException(NOT_UTF_8);
    }
    return text.startsWith("\uFEFF") ? text.substring(1) : text;
  }

  /**
   * Returns the content as bytes, for a parser that detects the encoding itself.
   *
   * @throws IOException if the file is unreadable or too large
   */
  public static byte[] bytes(Path file, int maxBytes) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(maxBytes + 1);
      if (bytes.length > maxBytes) {
        throw new IOException("it is larger than " + maxBytes + " bytes");
      }
      return bytes;
    }
  }
}
