package io.pacekeeper.cli.shared;

import io.pacekeeper.api.UserText;
import java.io.PrintWriter;
import java.io.Writer;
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
    super(new Filter(terminal), true);
    this.terminal = terminal;
  }

  /** Clears the screen with the next flush. */
  public void clearScreen() {
    terminal.print(CLEAR);
  }

  private static final class Filter extends Writer {
    private final PrintWriter terminal;

    Filter(PrintWriter terminal) {
      this.terminal = terminal;
    }

    @Override
    public void write(char[] chars, int offset, int length) {
      String text = new String(chars, offset, length);
      StringBuilder shown = new StringBuilder(length);
      int from = 0;
      for (Matcher layout = LAYOUT.matcher(text); layout.find(); from = layout.end()) {
        shown.append(UserText.escaped(text.substring(from, layout.start()))).append(layout.group());
      }
      terminal.print(shown.append(UserText.escaped(text.substring(from))));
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
