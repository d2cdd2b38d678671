package io.pacekeeper.runtime.companion;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * The protocol of the pipe between a JVM and its companion. Each message is a line of words
 * separated by spaces.
 */
final class PipeProtocol {
  /** {@code hello FORMAT PID START_TICKS NANO_TIME}: the process to watch. */
  static final String HELLO = "hello";

  /** {@code set NAME VALUE}: a setting, or after {@link #BEGIN} its new value. */
  static final String SET = "set";

  /** {@code begin TIMEOUT_NANOS}: the end of the settings. The companion answers {@link #READY}. */
  static final String BEGIN = "begin";

  /**
   * {@code watch NUMBER KILL_AT_NANOS armed|idle INCARNATION REASON}: the state to guard. The
   * companion answers {@link #ACK}.
   */
  static final String WATCH = "watch";

  /**
   * {@code halts TEXT}: why the JVM halts itself. The text is the rest of the line as it is,
   * because encoding it would need the heap. A later one says more.
   */
  static final String HALTS = "halts";

  /** All resources have stopped, and the companion can end. */
  static final String QUIT = "quit";

  /** {@code tick NANO_TIME}: the time, from the companion's own clock. */
  static final String TICK = "tick";

  /** {@code obstacle REASON}: why the companion could not report a death; empty if it could. */
  static final String OBSTACLE = "obstacle";

  static final String READY = "ready";
  static final String ACK = "ack";
  static final String SAY = "say";
  static final String WARN = "warn";

  static final String ARMED = "armed";
  static final String IDLE = "idle";

  /** The version of the protocol. */
  static final int FORMAT = 1;

  private static final String NOTHING = "-";

  private PipeProtocol() {}

  /** Encodes a text as one word. */
  static String word(String text) {
    return text.isEmpty() ? NOTHING : "+" + URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  /** Returns the lines that send these settings. */
  static String settings(Map<String, String> settings) {
    StringBuilder lines = new StringBuilder();
    settings.forEach(
        (name, value) -> lines.append(String.join(" ", SET, word(name), word(value))).append('\n'));
    return lines.toString();
  }

  /** Decodes a word. */
  static String text(String word) {
    return word.equals(NOTHING) ? "" : URLDecoder.decode(word.substring(1), StandardCharsets.UTF_8);
  }
}
