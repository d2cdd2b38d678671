package io.pacekeeper.cli.shared;

import io.pacekeeper.api.internal.UserText;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The output of all commands. It escapes unprintable characters, so that no stored text controls
 * the terminal. The escapes are those of JSON, which therefore keeps its values.
 */
public final class EscapingWriter extends PrintWriter {
  private static final Pattern LAYOUT = Pattern.compile("\r?\n|\t");

  /** Moves the cursor to the top left corner and clears the screen. */
  private static final String CLEAR = "\u001b[H\u001b[2J\u001b[3J";

  private final PrintWriter terminal;

  public EscapingWriter(PrintWriter terminal) {
    this(terminal, List.of());
  }

  /**
   * Creates a writer for error messages. If a message quotes one of the command-line {@code
   * arguments}, the writer masks any password in that argument.
   */
  public EscapingWriter(PrintWriter terminal, List<String> arguments) {
    super(new Filter(terminal, arguments), true);
    this.terminal = terminal;
  }

  /** Clears the screen with the next flush. */
  public void clearScreen() {
    terminal.print(CLEAR);
  }

  private static final class Filter extends Writer {
    private final PrintWriter terminal;
    private final Map<String, String> masks = new LinkedHashMap<>();

    Filter(PrintWriter terminal, List<String> arguments) {
      this.terminal = terminal;
      for (String argument : arguments) {
        // For --option=value, also mask the value alone, because a message may omit the option.
        for (String quoted : List.of(argument, argument.replaceFirst("^-[\\w-]+=", ""))) {
          String masked = UserText.withoutPassword(quoted);
          masks.put(quoted, masked);
          masks.put(asPath(quoted), asPath(masked));
        }
      }
      masks.entrySet().removeIf(mask -> mask.getKey().equals(mask.getValue()));
    }

    /**
     * Returns an argument as {@code Path} would print it, without repeated or trailing slashes,
     * because a message may quote the argument as a file name.
     */
    private static String asPath(String argument) {
      return argument.replaceAll("/+", "/").replaceFirst("/$", "");
    }

    @Override
    public void write(char[] chars, int offset, int length) {
      String text = new String(chars, offset, length);
      for (Map.Entry<String, String> mask : masks.entrySet()) {
        text = text.replace(mask.getKey(), mask.getValue());
      }
      if (isPlain(text)) {
        terminal.print(text);
        return;
      }
      StringBuilder shown = new StringBuilder(length);
      int from = 0;
      for (Matcher layout = LAYOUT.matcher(text); layout.find(); from = layout.end()) {
        shown.append(UserText.escaped(text.substring(from, layout.start()))).append(layout.group());
      }
      terminal.print(shown.append(UserText.escaped(text.substring(from))));
    }

    /** Nearly all output is plain, and the status of a large cluster has megabytes of it. */
    private static boolean isPlain(String text) {
      for (int at = 0; at < text.length(); at++) {
        char next = text.charAt(at);
        if ((next < ' ' || next > '~') && next != '\n') {
          return false;
        }
      }
      return true;
    }

    @Override
    public void flush() {
      terminal.flush();
    }

    @Override
    public void close() {
      terminal.close();
    }
  }
}
