package io.pacekeeper.core.document;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.internal.JobHost.TurnedOff;
import io.pacekeeper.api.internal.JobRecord;
import io.pacekeeper.api.internal.ToolApi;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The checkpoints of a resource or a numbered instance. An activation writes its token here before
 * it begins, so every write of an earlier one fails.
 *
 * @param token the fencing token of the activation that owns them
 * @param savedAt when the values were last saved; null for never
 * @param undeclaredSince since when nobody declares their job; null if that was not noticed
 * @param instances how many shards or numbered instances their owner was one of; 0 if unknown
 * @param ledger what a job keeps of its runs; it takes none of the room of the values
 * @param turnedOff when all nodes had their job turned off since the last save, oldest first
 * @param grace that of the run which the values name, or null
 */
@ToolApi
public record CheckpointsDocument(
    long token,
    Map<String, String> values,
    @Nullable Instant savedAt,
    @Nullable Instant undeclaredSince,
    int instances,
    List<String> ledger,
    List<TurnedOff> turnedOff,
    @Nullable Grace grace)
    implements Document {
  public static final int MAX_KEYS = 20;
  public static final int MAX_BYTES = 4_096;

  /**
   * The most checkpoint documents that a cluster may have. ZooKeeper can list this many in one
   * reply, even with the longest names. The limit is not exact: a node counts the documents, and
   * then creates a batch of up to 500. If several nodes do so at the same time, each can add 500
   * too many.
   */
  public static final int MAX_DOCUMENTS = 5_000;

  private static final int MAX_TURNED_OFF = 5;
  private static final Duration FORMER_JOBS_KEPT = Duration.ofDays(1);

  public CheckpointsDocument {
    values = ImmutableSortedMap.copyOf(values);
    turnedOff =
        List.copyOf(
            turnedOff.subList(Math.max(0, turnedOff.size() - MAX_TURNED_OFF), turnedOff.size()));
    ledger = List.copyOf(ledger);
  }

  /** Creates the checkpoints that a single service writes. */
  public CheckpointsDocument(long token, Map<String, String> values, @Nullable Instant savedAt) {
    this(token, values, savedAt, null, 0, List.of(), List.of(), null);
  }

  /** Returns a copy with other values. */
  public CheckpointsDocument withValues(Map<String, String> other, Instant at) {
    return new CheckpointsDocument(
        token, other, at, undeclaredSince, instances, ledger, turnedOff, grace);
  }

  /** Returns a copy that says since when nobody declares their job. */
  public CheckpointsDocument withUndeclaredSince(@Nullable Instant since) {
    return new CheckpointsDocument(
        token, values, savedAt, since, instances, ledger, turnedOff, grace);
  }

  /** Returns a copy that says when their job was turned off. */
  public CheckpointsDocument withTurnedOff(List<TurnedOff> other) {
    return new CheckpointsDocument(
        token, values, savedAt, undeclaredSince, instances, ledger, other, grace);
  }

  /** Returns a copy that says that no run goes on. */
  public CheckpointsDocument withoutGrace() {
    return new CheckpointsDocument(
        token, values, savedAt, undeclaredSince, instances, ledger, turnedOff, /* grace= */ null);
  }

  /** Returns {@link #turnedOff} with an end, given that the job is declared now. */
  public List<TurnedOff> turnedOffUntil(Instant now) {
    return turnedOff.stream()
        .map(off ->
            off.until() != null
                ? off
                : new TurnedOff(off.from(), now.isAfter(off.from()) ? now : off.from()))
        .toList();
  }

  /** Returns whether their job has been gone for so long that they make room for others. */
  public boolean isExpired(Instant now) {
    return undeclaredSince != null && undeclaredSince.plus(FORMER_JOBS_KEPT).isBefore(now);
  }

  /** Returns the values after a save. An empty value removes its key. */
  public static Map<String, String> changed(Map<String, String> values, Map<String, String> save) {
    Map<String, String> result = new HashMap<>(values);
    result.putAll(save);
    result.values().removeIf(String::isEmpty);
    return ImmutableSortedMap.copyOf(result);
  }

  /** Returns the size that counts for {@link #MAX_BYTES}. */
  public static long bytes(Map<String, String> values) {
    long bytes = 0;
    for (Map.Entry<String, String> one : values.entrySet()) {
      bytes += (long) one.getKey().length() + one.getValue().getBytes(UTF_8).length;
    }
    return bytes;
  }

  /** Returns the size that counts for {@link JobRecord#MAX_LEDGER_BYTES}. */
  public static long bytes(List<String> ledger) {
    long bytes = 0;
    for (String line : ledger) {
      bytes += line.getBytes(UTF_8).length;
    }
    return bytes;
  }

  /** Returns why this ledger does not fit, or null if it does. */
  public static @Nullable String excess(List<String> ledger) {
    long bytes = bytes(ledger);
    return bytes <= JobRecord.MAX_LEDGER_BYTES
        ? null
        : "the ledger would have %s bytes, and the limit is %s"
            .formatted(bytes, JobRecord.MAX_LEDGER_BYTES);
  }

  /** Returns why these values do not fit, or null if they do. */
  public static @Nullable String excess(Map<String, String> values) {
    long bytes = bytes(values);
    return values.size() <= MAX_KEYS && bytes <= MAX_BYTES
        ? null
        : "they would have %s keys and %s bytes, and the limits are %s and %s: keep more in a database"
            .formatted(values.size(), bytes, MAX_KEYS, MAX_BYTES);
  }
}
