package io.pacekeeper.jobs.status;

import io.pacekeeper.api.internal.ToolApi;
import io.pacekeeper.jobs.status.JobLedger.Entry;
import io.pacekeeper.jobs.status.JobLedger.OpenTimes;
import io.pacekeeper.jobs.status.JobLedger.Reason;
import io.pacekeeper.jobs.status.JobLedger.Span;
import io.pacekeeper.jobs.status.JobLedger.TurnedOff;
import io.pacekeeper.jobs.status.JobLedger.Unlisted;
import io.pacekeeper.jobs.status.JobStatus.Cause;
import io.pacekeeper.jobs.status.JobStatus.Result;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.StringJoiner;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of a job's history, a {@link JobLedger}. Each line has a kind and fields, with
 * tabs between them. Times are milliseconds since the epoch, which keeps the lines short, because
 * each run writes all lines twice. Later versions may add kinds, and fields at the end.
 *
 * <p>Each range of open due times is stored with its schedule, so that it survives a change of
 * schedule. An administrator's request to run a range is stored in the same line, so that the
 * request survives a failover.
 *
 * <p>Each range also has the reason why it is open. Pacekeeper 0.6.0 does not know the reason
 * {@code MISSED}, and would throw on it. So the field for the reason then says {@code INTERRUPTED},
 * and an additional field, which 0.6.0 ignores, holds the true reason.
 *
 * <p>A node of 0.6.0 discards lines of unknown kinds. It therefore forgets which due times were
 * skipped or dropped, but it keeps the open ones.
 *
 * <p>See {@code docs/design/jobs.md#no-due-time-disappears}.
 */
@ToolApi
public final class LedgerText {
  private LedgerText() {}

  public static List<String> lines(JobLedger ledger) {
    List<String> lines = new ArrayList<>();
    ledger.runs().forEach(run -> lines.add(line("run", run)));
    Entry failure = ledger.lastFailure();
    if (failure != null) {
      lines.add(line("failure", failure));
    }
    String schedule = "";
    for (OpenTimes times : ledger.open()) {
      // The schedule holds for the lines that follow.
      String other = times.schedule().equals(schedule) ? "" : times.schedule();
      schedule = times.schedule();
      lines.add(line(times, other));
    }
    Unlisted unlisted = ledger.unlisted();
    if (unlisted != null) {
      lines.add(join("unlisted", unlisted.first(), unlisted.last(), unlisted.count()));
    }
    ledger.turnedOff().forEach(off -> lines.add(join("off", off.from(), off.until())));
    ledger.skipped().forEach(span -> lines.add(line("skipped", span)));
    ledger.dropped().forEach(span -> lines.add(line("dropped", span)));
    return lines;
  }

  private static String line(OpenTimes times, String schedule) {
    // Version 0.6 throws on a reason that it does not know, and ignores a further field.
    Reason known = times.reason() == Reason.MISSED ? Reason.INTERRUPTED : times.reason();
    String line =
        join(
            "open",
            times.first(),
            times.last(),
            times.count(),
            known,
            times.attempts(),
            flag(times.requested()),
            schedule);
    return known == times.reason() ? line : join(line, times.reason());
  }

  private static String line(String kind, Span span) {
    return join(kind, span.first(), span.last(), span.count());
  }

  private static String line(String kind, Entry run) {
    return join(
        kind,
        run.dueTime(),
        run.attempt(),
        run.node(),
        run.began(),
        run.ended(),
        run.result(),
        run.cause(),
        flag(run.requested()),
        String.join("\n", run.causes()));
  }

  private static String flag(boolean requested) {
    return requested ? "requested" : "";
  }

  /** Returns a line of these fields. */
  public static String join(@Nullable Object... fields) {
    StringJoiner line = new StringJoiner("\t");
    for (Object field : fields) {
      line.add(
          field instanceof Instant time
              ? Long.toString(time.toEpochMilli())
              : field == null ? "" : field.toString());
    }
    return line.toString();
  }

  /** Throws an {@link IllegalArgumentException} if a line is damaged. */
  public static JobLedger parse(List<String> lines) {
    List<Entry> runs = new ArrayList<>();
    List<OpenTimes> open = new ArrayList<>();
    List<TurnedOff> off = new ArrayList<>();
    List<Span> skipped = new ArrayList<>();
    List<Span> dropped = new ArrayList<>();
    Entry failure = null;
    Unlisted unlisted = null;
    for (String line : lines) {
      switch (line.split("\t", 2)[0]) {
        case "run" -> runs.add(read(line, LedgerText::entry));
        case "failure" -> failure = read(line, LedgerText::entry);
        case "open" -> open.add(read(line, fields -> open(fields, open)));
        case "unlisted" ->
            unlisted =
                read(
                    line,
                    fields ->
                        new Unlisted(time(fields[1]), time(fields[2]), Long.parseLong(fields[3])));
        case "off" ->
            off.add(read(line, fields -> new TurnedOff(time(fields[1]), time(fields[2]))));
        case "skipped" -> skipped.add(read(line, LedgerText::span));
        case "dropped" -> dropped.add(read(line, LedgerText::span));
        default -> {}
      }
    }
    return new JobLedger(runs, failure, open, unlisted, off, skipped, dropped);
  }

  /** Reads the fields of a line, or throws a sentence with the remedy. */
  public static <T> T read(String line, Function<String[], T> parser) {
    try {
      return parser.apply(line.split("\t", -1));
    } catch (IllegalArgumentException | IndexOutOfBoundsException | NoSuchElementException e) {
      throw JobStatus.damaged("a line of its ledger", line, e);
    }
  }

  private static Entry entry(String[] fields) {
    return new Entry(
        time(fields[1]),
        Integer.parseInt(fields[2]),
        fields[3],
        time(fields[4]),
        timeOrNull(fields[5]),
        Result.valueOf(fields[6]),
        fields[7].isEmpty() ? null : Cause.valueOf(fields[7]),
        !fields[8].isEmpty(),
        fields[9].lines().toList());
  }

  private static Span span(String[] fields) {
    return new Span(time(fields[1]), time(fields[2]), Long.parseLong(fields[3]));
  }

  private static OpenTimes open(String[] fields, List<OpenTimes> before) {
    return new OpenTimes(
        time(fields[1]),
        time(fields[2]),
        Long.parseLong(fields[3]),
        fields.length > 8 && fields[8].equals(Reason.MISSED.name())
            ? Reason.MISSED
            : Reason.valueOf(fields[4]),
        Integer.parseInt(fields[5]),
        !fields[6].isEmpty(),
        fields[7].isEmpty() ? before.getLast().schedule() : fields[7]);
  }

  public static @Nullable Instant timeOrNull(String millis) {
    return millis.isEmpty() ? null : time(millis);
  }

  private static Instant time(String millis) {
    return Instant.ofEpochMilli(Long.parseLong(millis));
  }
}
