package io.pacekeeper.runtime.lease;

import java.io.IOException;
import java.io.OutputStream;

/** A line of UTF-8 that is built and written without the heap. What does not fit is left out. */
final class FixedLine {
  /** Less than Linux writes to a pipe in one piece. */
  private static final int MAX_BYTES = 2_000;

  private static final int MAX_BYTES_OF_CHAR = 3;

  private final byte[] bytes = new byte[MAX_BYTES + 1];
  private int length;

  /** Begins a new line with this text. */
  FixedLine begin(String text) {
    length = 0;
    return add(text);
  }

  FixedLine add(String text) {
    return add(text, text.length());
  }

  /** Adds the beginning of a text. */
  FixedLine add(String text, int maxChars) {
    for (int i = 0; i < text.length() && i < maxChars; i++) {
      put(text.charAt(i));
    }
    return this;
  }

  private void put(char c) {
    if (length + MAX_BYTES_OF_CHAR > MAX_BYTES) {
      return;
    }
    if (c < ' ') {
      bytes[length++] = ' ';
    } else if (c < 0x80) {
      bytes[length++] = (byte) c;
    } else if (c < 0x800) {
      bytes[length++] = (byte) (0xc0 | (c >> 6));
      bytes[length++] = (byte) (0x80 | (c & 0x3f));
    } else if (c >= Character.MIN_SURROGATE && c <= Character.MAX_SURROGATE) {
      bytes[length++] = '?';
    } else {
      bytes[length++] = (byte) (0xe0 | (c >> 12));
      bytes[length++] = (byte) (0x80 | ((c >> 6) & 0x3f));
      bytes[length++] = (byte) (0x80 | (c & 0x3f));
    }
  }

  /** Writes the line with its end in one call, so that nothing lands inside it. */
  void writeTo(OutputStream out) throws IOException {
    bytes[length] = '\n';
    out.write(bytes, 0, length + 1);
    out.flush();
  }
}
