package io.pacekeeper.jobs.engine;

import io.pacekeeper.jobs.status.LedgerText;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a job notes in its ledger for itself, and not for people.
 *
 * @param latest the latest due time that has begun. The last run may have made up for an older one
 * @param exactlyOnce whether the job has had that option since it last looked for a restore
 * @param restoredAt the restore that it found then, or null
 * @param withholdsUntil the last due time that may have run without a record, or null
 * @param onTimeAt when a run that had to wait was last known to be on time, or null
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
