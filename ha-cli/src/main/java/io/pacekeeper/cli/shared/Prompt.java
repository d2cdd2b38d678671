package io.pacekeeper.cli.shared;

import java.io.Console;
import org.jspecify.annotations.Nullable;

/** Asks questions of the user at the terminal. */
public interface Prompt {
  /** The terminal that this JVM was started at. */
  Prompt CONSOLE =
      new Prompt() {
        @Override
        public @Nullable String line(String question) {
          Console console = terminal();
          return console == null ? null : console.readLine("%s", question);
        }

        @Override
        public char @Nullable [] password(String question) {
          Console console = terminal();
          return console == null ? null : console.readPassword("%s", question);
        }
      };

  /** Returns the answer, or null if there is no terminal. */
  @Nullable String line(String question);

  /** Reads an answer without echoing it. Returns null if there is no terminal. */
  char @Nullable [] password(String question);

  /** Returns the console if it is a terminal, else null. */
  private static @Nullable Console terminal() {
    @SuppressWarnings("SystemConsoleNull")
    Console console = System.console();
    return console != null && console.isTerminal() ? console : null;
  }
}
