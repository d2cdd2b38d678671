package io.pacekeeper.api.internal;

import java.util.Locale;

/**
 * Cleans text before it is stored or shown. The message of an exception or the output of a program
 * may quote the input of anybody.
 */
public final class UserText {
  // No static state: a class that fails to initialize on a full heap stays unusable.
  private static final String CUT = "...";

  private UserText() {}

  /**
   * Returns a URL or a connection string with asterisks in place of its password. Everything after
   * {@code password=} is hidden, because in a malformed string the end of the password is unknown.
   */
  public static String withoutPassword(String text) {
    // The lookaheads skip text that only resembles user:password@, such as host:5432/a@b or the
    // systemd unit in systemd:getty@tty1.
    return text.replaceFirst("(?s)(//[^:/]*:)(?!\\d+[/?]).*@", "$1***@")
        .replaceFirst("(?s)^(?!systemd:|mailto:|jdbc:)([^:/@]+:)(?!/).*@", "$1***@")
        .replaceFirst("(?is)((?:passw(?:or)?d|pwd)\\s*=).+", "$1***");
  }

  /**
   * Returns one line that a terminal only prints, and that UTF-8 can encode. Each run of spaces and
   * unprintable characters becomes one space, or nothing at an end.
   */
  public static String line(String text) {
    return line(text, Integer.MAX_VALUE);
  }

  /** Returns a foreign message without its full stop, to be quoted inside a sentence. */
  public static String clause(String message) {
    return message.endsWith(".") ? message.substring(0, message.length() - 1) : message;
  }

  /** Like {@link #line(String)}, with at most so many chars. Dots mark a cut. */
  public static String line(String text, int max) {
    StringBuilder line = new StringBuilder();
    boolean gap = false;
    for (int at = 0; at < text.length() && line.length() <= max; ) {
      int next = text.codePointAt(at);
      at += Character.charCount(next);
      if (next == ' ' || isUnprintable(next)) {
        gap = !line.isEmpty();
      } else {
        line.append(gap ? " " : "").appendCodePoint(next);
        gap = false;
      }
    }
    // The cut may split a surrogate pair.
    return line.length() <= max
        ? line.toString()
        : line(line.substring(0, max - CUT.length())) + CUT;
  }

  /**
   * Returns the whole text as one line that a terminal only prints. Each unprintable character
   * becomes a Unicode escape, as in JSON.
   */
  public static String escaped(String text) {
    StringBuilder line = new StringBuilder(text.length());
    for (int at = 0; at < text.length(); ) {
      int next = text.codePointAt(at);
      at += Character.charCount(next);
      if (isUnprintable(next)) {
        for (char unit : Character.toChars(next)) {
          line.append(String.format(Locale.ROOT, "\\u%04X", (int) unit));
        }
      } else {
        line.appendCodePoint(next);
      }
    }
    return line.toString();
  }

  private static boolean isUnprintable(int codePoint) {
    return switch (Character.getType(codePoint)) {
      case Character.CONTROL,
          Character.SURROGATE,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR ->
          true;
      // Persian words and many emoji need the two joiners.
      case Character.FORMAT -> codePoint != 0x200C && codePoint != 0x200D;
      default -> false;
    };
  }
}
