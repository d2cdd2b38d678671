package io.pacekeeper.jobs.status;

import io.pacekeeper.jobs.status.JobStatus.Cause;
import io.pacekeeper.jobs.status.JobStatus.Count;
import io.pacekeeper.jobs.status.JobStatus.Setbacks;
import io.pacekeeper.jobs.status.JobStatus.Withheld;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The format of the checkpoint {@code job.failure}: the failure's message, followed by the fields
 * of {@link Setbacks} as tab-separated {@code name=value} pairs.
 *
 * <p>The fields share this checkpoint because a job has no spare key, and Pacekeeper 0.4 accepts
 * free text only in this value. After a downgrade, 0.4 overwrites the whole text at its first run,
 * so no stale fields remain.
 */
final class FailureText {
  private FailureText() {}

  static String of(String message, Setbacks setbacks) {
    Withheld withheld = setbacks.withheld();
    return message
        + field("cause", setbacks.cause())
        + fields("due.", setbacks.ofDueTime())
        + fields("", setbacks.inARow())
        + field("held", setbacks.heldUntil())
        + field("abandoned", setbacks.abandoned())
        + (withheld == null
            ? ""
            : field("withheld.first", withheld.first()) + field("withheld.last", withheld.last()));
  }

  private static String fields(String prefix, Count count) {
    return field(prefix + "thrown", count.thrown()) + field(prefix + "crashed", count.crashed());
  }

  private static String field(String name, @Nullable Object value) {
    return value == null || value.equals(0L) ? "" : "\t" + name + "=" + value;
  }

  static String message(String text) {
    return text.split("\t", 2)[0];
  }

  /** Ignores the fields and causes of later versions. */
  static Setbacks setbacks(String text) {
    Map<String, String> fields = new HashMap<>();
    Stream.of(text.split("\t"))
        .skip(1)
        .map(field -> field.split("=", 2))
        .filter(pair -> pair.length == 2)
        .forEach(pair -> fields.put(pair[0], pair[1]));
    Instant first = time(fields.get("withheld.first"));
    Instant last = time(fields.get("withheld.last"));
    return new Setbacks(
        Stream.of(Cause.values())
            .filter(cause -> cause.name().equals(fields.get("cause")))
            .findAny()
            .orElse(null),
        count(fields, "due."),
        count(fields, ""),
        time(fields.get("held")),
        time(fields.get("abandoned")),
        first == null || last == null ? null : new Withheld(first, last));
  }

  private static Count count(Map<String, String> fields, String prefix) {
    return new Count(
        Long.parseLong(fields.getOrDefault(prefix + "thrown", "0")),
        Long.parseLong(fields.getOrDefault(prefix + "crashed", "0")));
  }

  private static @Nullable Instant time(@Nullable String text) {
    return text == null ? null : Instant.parse(text);
  }
}
