package io.pacekeeper.api.status;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The most serious problem of a cluster, as text for people. The texts may be reworded in any
 * version.
 *
 * @param cause one sentence without its full stop, such as {@code No node has reached the store}
 * @param since since when the problem has existed, or null if it is not known
 * @param remedy one sentence that says what to do, without its full stop
 */
public record Diagnosis(String cause, @Nullable Instant since, String remedy) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss zzz", Locale.ROOT);

  /** Returns the cause with its time in this zone, and a full stop. */
  public String causeText(ZoneId zone) {
    return cause + (since == null ? "" : " since " + TIME.withZone(zone).format(since)) + ".";
  }

  /** Returns the remedy with a full stop. */
  public String remedyText() {
    return remedy + ".";
  }
}
