package io.pacekeeper.cli;

import io.pacekeeper.cli.shared.Prompt;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * One call of {@code pk} in this process.
 *
 * @param status its exit status
 * @param out its standard output
 * @param err its standard error output
 */
public record PkCall(int status, String out, String err) {
  /** Runs a command without a terminal. */
  public static PkCall pk(Map<String, String> environment, String... arguments) {
    return run(environment, Prompt.CONSOLE, arguments);
  }

  /** Runs a command at a terminal where somebody gives these answers, one after the other. */
  public static PkCall answering(
      List<String> answers, Map<String, String> environment, String... arguments) {
    Queue<String> left = new ArrayDeque<>(answers);
    Prompt prompt =
        new Prompt() {
          @Override
          public @Nullable String line(String question) {
            return left.poll();
          }

          @Override
          public char @Nullable [] password(String question) {
            String answer = left.poll();
            return answer == null ? null : answer.toCharArray();
          }
        };
    return run(environment, prompt, arguments);
  }

  private static PkCall run(Map<String, String> environment, Prompt prompt, String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int status =
        Pk.run(
            environment, prompt, new PrintWriter(out, true), new PrintWriter(err, true), arguments);
    return new PkCall(status, out.toString(), err.toString());
  }
}
