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
  /**
   * {@code hello FORMAT PID START_TICKS NANO_TIME}: the JVM's first message, which tells the
   * companion the process to watch.
   */
  static final String HELLO = "hello";

  /**
   * {@code set NAME VALUE}: the JVM sends a setting to the companion, or after {@link #BEGIN} a new
   * value of a setting.
   */
  static final String SET = "set";

  /**
   * {@code begin TIMEOUT_NANOS}: the JVM has sent all settings, and says how long the companion may
   * try to report a death. The companion answers {@link #READY}.
   */
  static final String BEGIN = "begin";

  /**
   * {@code watch NUMBER KILL_AT_NANOS armed|idle INCARNATION REASON}: with {@code armed}, the
   * companion is to kill the JVM at that time, for that reason. With {@code idle}, it is not to
   * kill the JVM. The message with the highest NUMBER applies. INCARNATION identifies the node's
   * current stay in the cluster, for the report of its death. The companion answers {@link #ACK}.
   */
  static final String WATCH = "watch";

  /**
   * {@code halts TEXT}: the JVM tells the companion why the JVM halts itself. The text is the rest
   * of the line without encoding, because encoding would need the heap. A later message has more
   * detail, and replaces an earlier message.
   */
  static final String HALTS = "halts";

  /**
   * {@code printed}: the JVM has written the reason for its halt to its standard error. Without
   * this message, the companion writes the reason there when the JVM is gone.
   */
  static final String PRINTED = "printed";

  /** {@code quit}: the JVM tells the companion to exit, because all resources have stopped. */
  static final String QUIT = "quit";

  /**
   * {@code tick NANO_TIME}: the current time. The companion's timer writes this line into the
   * companion's own input pipe when the deadline for a kill has come, so that earlier messages of
   * the JVM are handled first.
   */
  static final String TICK = "tick";

  /**
   * {@code obstacle REASON}: the companion tells the JVM why it would be unable to report a death
   * at present. The reason is empty if a report would work.
   */
  static final String OBSTACLE = "obstacle";

  static final String READY = "ready";
  static final String ACK = "ack";
  static final String SAY = "say";
  static final String WARN = "warn";

  static final String ARMED = "armed";
  static final String IDLE = "idle";

  /** The version of the protocol between a JVM and its companion. */
  static final int FORMAT = 1;

  private static final String NOTHING = "-";

  private PipeProtocol() {}

  /**
   * Encodes a text as one word without spaces, so that the text can be part of a message in the
   * pipe.
   */
  static String word(String text) {
    return text.isEmpty() ? NOTHING : "+" + URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  /** Returns one {@code set NAME VALUE} line for each setting. */
  static String settings(Map<String, String> settings) {
    StringBuilder lines = new StringBuilder();
    settings.forEach(
        (name, value) -> lines.append(String.join(" ", SET, word(name), word(value))).append('\n'));
    return lines.toString();
  }

  /** Decodes a word of a message back into the text that {@link #word} has encoded. */
  static String text(String word) {
    return word.equals(NOTHING) ? "" : URLDecoder.decode(word.substring(1), StandardCharsets.UTF_8);
  }
}
