package io.pacekeeper.jobs.engine;

import io.pacekeeper.jobs.status.LedgerText;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The internal bookkeeping that a job stores with its history, and that tools do not show.
 *
 * @param latest the latest due time for which a run has begun, so that the schedule never repeats a
 *     due time; null before the first run. The last run may have been for an older due time
 * @param exactlyOnce whether the job has had {@code exactlyOnce} ever since it last checked for a
 *     restore of the store. If so, a restore of the whole database has undone each run's work
 *     together with its record
 * @param restoredAt the time of the last restore of the store that the job has handled, or null
 * @param withholdsUntil missed due times up to this time do not run automatically, because they may
 *     have run and a restore has erased their record; null if there was no such restore
 * @param onTimeAt when the next run was last known to be late only because Pacekeeper kept it
 *     waiting, or null. For a minute from then, the run is not skipped as too late
 */
record Marks(
    @Nullable Instant latest,
    boolean exactlyOnce,
    @Nullable Instant restoredAt,
    @Nullable Instant withholdsUntil,
    @Nullable Instant onTimeAt) {
  static final Marks NONE = new Marks(null, false, null, null, null);

  private static final String KIND = "marks";

  static Marks in(List<String> ledger) {
    for (String line : ledger) {
      if (line.startsWith(KIND + "\t")) {
        return LedgerText.read(
            line,
            fields ->
                new Marks(
                    LedgerText.timeOrNull(fields[1]),
                    Boolean.parseBoolean(fields[2]),
                    LedgerText.timeOrNull(fields[3]),
                    LedgerText.timeOrNull(fields[4]),
                    fields.length > 5 ? LedgerText.timeOrNull(fields[5]) : null));
      }
    }
    return NONE;
  }

  String line() {
    String line = LedgerText.join(KIND, latest, exactlyOnce, restoredAt, withholdsUntil);
    return onTimeAt == null ? line : LedgerText.join(line, onTimeAt);
  }

  Marks begun(Instant due) {
    return new Marks(
        latest == null ? due : JobRules.later(latest, due),
        exactlyOnce,
        restoredAt,
        withholdsUntil,
        null);
  }

  Marks withExactlyOnce(boolean has) {
    return new Marks(latest, has, restoredAt, withholdsUntil, onTimeAt);
  }

  Marks withOnTimeAt(Instant moment) {
    return new Marks(latest, exactlyOnce, restoredAt, withholdsUntil, moment);
  }
}
