package io.pacekeeper.runtime.file;

import com.google.common.base.CharMatcher;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads text that people have written. It is UTF-8 unless it begins with the byte order mark of
 * UTF-16, as editors and shells on Windows write it.
 */
public final class TextFile {
  private static final char BYTE_ORDER_MARK = '\uFEFF';

  private static final int SMALL = 1_000_000;

  private TextFile() {}

  /** Returns the text of a small file, such as one with a password. */
  public static String read(Path file) throws IOException {
    return read(file, SMALL);
  }

  /**
   * Returns the text of a file or a pipe, without a byte order mark.
   *
   * @throws CharacterCodingException if it is no text in UTF-8 or UTF-16
   * @throws IOException if it cannot be read, or is too large
   */
  public static String read(Path file, int maxBytes) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(maxBytes + 1);
      if (bytes.length > maxBytes) {
        throw new IOException("it is larger than " + maxBytes + " bytes");
      }
      return text(bytes);
    }
  }

  /**
   * Returns whether a file begins with another visible ASCII character. Reads only its beginning.
   */
  public static boolean beginsOtherwiseThan(char expected, Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] start = in.readNBytes(1024);
      String text =
          CharMatcher.anyOf(" \t\r\n" + BYTE_ORDER_MARK)
              .trimLeadingFrom(new String(start, charset(start)));
      return !text.isEmpty()
          && text.charAt(0) != expected
          && CharMatcher.inRange('!', '~').matches(text.charAt(0));
    }
  }

  /** Returns a text without a byte order mark. */
  static String text(byte[] bytes) throws CharacterCodingException {
    String text = charset(bytes).newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    return !text.isEmpty() && text.charAt(0) == BYTE_ORDER_MARK ? text.substring(1) : text;
  }

  private static Charset charset(byte[] bytes) {
    int first = bytes.length < 2 ? 0 : (bytes[0] & 0xFF) << 8 | (bytes[1] & 0xFF);
    return switch (first) {
      case 0xFEFF -> StandardCharsets.UTF_16BE;
      case 0xFFFE -> StandardCharsets.UTF_16LE;
      default -> StandardCharsets.UTF_8;
    };
  }
}
