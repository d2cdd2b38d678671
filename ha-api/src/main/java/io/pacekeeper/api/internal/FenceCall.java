package io.pacekeeper.api.internal;

import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.PowerState;
import io.pacekeeper.api.internal.process.ProgramExecution;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;

/**
 * One call of a program that follows the protocol of fence agents, and what its end means.
 *
 * @param result a success only if the program has ended by itself with status 0
 * @param power the answer, if the action was {@code status}
 */
public record FenceCall(FencingResult result, PowerState power) {
  /** Without this, a fence agent gives up after timeouts of its own, such as 20 s for the power. */
  public static final Map<String, String> AGENT_VARIABLES =
      Map.of("PCMK_service", "pacemaker-fenced");

  private static final int SWITCHED_OFF = 2;
  private static final int MAX_REPORTED_CHARS = 200;
  private static final long MAX_HEADSTART_NANOS = Duration.ofMillis(500).toNanos();

  /**
   * Runs a program.
   *
   * @param input its parameters, which it reads as lines
   * @param secrets the values that must not appear in the result
   * @param timeout how long the caller waits; the program is killed a little earlier, so that its
   *     output can still be reported
   */
  public static FenceCall of(
      ProcessBuilder program,
      Map<String, String> input,
      Collection<String> secrets,
      Duration timeout)
      throws IOException {
    StringBuilder lines = new StringBuilder();
    input.forEach((name, value) ->
        lines.append(name).append('=').append(requireOneLine(name, value)).append('\n'));
    Duration budget = timeout.minusNanos(Math.min(timeout.toNanos() / 10, MAX_HEADSTART_NANOS));
    ProgramExecution execution;
    try {
      execution = ProgramExecution.of(program.redirectErrorStream(true), lines.toString(), budget);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return unknown("it was interrupted and killed");
    }
    String printed = printed(execution.masked(secrets).out());
    if (execution.timedOut()) {
      return unknown(
          "it did not end within " + timeout.toMillis() + " ms and was killed; " + printed);
    }
    return execution.status() == 0
        ? new FenceCall(FencingResult.succeeded(), PowerState.ON)
        : new FenceCall(
            FencingResult.failed("exit status " + execution.status() + "; " + printed),
            execution.status() == SWITCHED_OFF ? PowerState.OFF : PowerState.UNKNOWN);
  }

  /** Returns a value if it has no line break, after which an agent would read another parameter. */
  public static String requireOneLine(String name, String value) {
    if (value.contains("\n") || value.contains("\r")) {
      throw new IllegalArgumentException("the value of " + name + " has a line break: remove it");
    }
    return value;
  }

  private static FenceCall unknown(String reason) {
    return new FenceCall(FencingResult.unknown(reason), PowerState.UNKNOWN);
  }

  /** Returns the end of the output as one line, without the agents' hint at their option -h. */
  private static String printed(String output) {
    String line = UserText.line(output.replaceAll("(?m)^.*Please use '-h' for usage$", ""));
    int cut = line.length() - MAX_REPORTED_CHARS;
    return line.isEmpty()
        ? "it printed nothing"
        : "it printed: " + (cut > 0 ? "... " + line.substring(cut) : line);
  }
}
