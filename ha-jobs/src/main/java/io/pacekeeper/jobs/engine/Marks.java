package io.pacekeeper.jobs.engine;

import io.pacekeeper.jobs.status.LedgerText;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The internal bookkeeping that a job stores in its ledger, and that tools do not show.
 *
 * @param latest the latest due time for which a run has begun. It can be later than the due time of
 *     the last run, which may have made up for an older due time
 * @param exactlyOnce whether the job has had {@code exactlyOnce} ever since it last checked for a
 *     restore of the store
 * @param restoredAt the time of the last restore that the job knows of, or null
 * @param withholdsUntil the time up to which due times may have run although a restore has lost
 *     their record, or null
 * @param onTimeAt when a delayed run was last known to be on time, or null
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
