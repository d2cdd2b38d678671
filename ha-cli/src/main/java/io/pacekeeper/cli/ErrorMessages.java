package io.pacekeeper.cli;

import io.pacekeeper.api.HaException;
import io.pacekeeper.cli.demo.DemoFailure;
import io.pacekeeper.cli.shared.ExitStatus;
import io.pacekeeper.core.admin.SpellingSuggestion;
import java.io.PrintWriter;
import java.util.Locale;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Reports in one line why a command failed. */
final class ErrorMessages {
  private ErrorMessages() {}

  /** Reports an invalid command line. */
  static int notUnderstood(ParameterException refusal, String[] args) {
    CommandLine commandLine = refusal.getCommandLine();
    String command = commandLine.getCommandSpec().qualifiedName();
    StringBuilder line = new StringBuilder("pk: ").append(problem(refusal));
    commandLine.getErr().println(line.append("; see ").append(command).append(" --help"));
    return ExitStatus.NOT_UNDERSTOOD;
  }

  private static String problem(ParameterException refusal) {
    if (refusal instanceof UnmatchedArgumentException unmatched
        && !unmatched.getUnmatched().isEmpty()) {
      String word = unmatched.getUnmatched().get(0);
      boolean option = word.startsWith("-");
      if (!option && unmatched.getCommandLine().getSubcommands().isEmpty()) {
        return "unexpected argument '" + word + "'";
      }
      return "unknown %s '%s'%s"
          .formatted(
              option ? "option" : "command",
              word,
              SpellingSuggestion.of(word, unmatched.getSuggestions()));
    }
    String message = firstLine(refusal);
    return message.isEmpty()
        ? "invalid command line"
        : message.substring(0, 1).toLowerCase(Locale.ROOT) + message.substring(1);
  }

  /** Reports that a command failed. */
  static int failed(Exception failure, CommandLine commandLine, boolean debug) {
    PrintWriter err = commandLine.getErr();
    if (debug) {
      failure.printStackTrace(err);
    }
    boolean expected = failure instanceof HaException || failure instanceof DemoFailure;
    err.println("pk: " + (expected ? firstLine(failure) : unexpected(failure)));
    return ExitStatus.FAILED;
  }

  private static String unexpected(Exception failure) {
    return "unexpected error, run again with --debug for details: "
        + failure.getClass().getSimpleName()
        + (failure.getMessage() == null ? "" : ": " + firstLine(failure));
  }

  /**
   * Returns the first line of an exception's message. A carriage return without a line feed does
   * not end the line. It can only be part of a user's argument that the message quotes, and it is
   * escaped when the message is printed.
   */
  private static String firstLine(Exception failure) {
    return String.valueOf(failure.getMessage()).split("\r?\n", 2)[0];
  }
}
