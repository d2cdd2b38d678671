package io.pacekeeper.jobs.engine;

import io.pacekeeper.jobs.status.LedgerText;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The internal bookkeeping that a job stores with its history, and that tools do not show.
 *
 * @param latest the latest due time for which a run has begun; null before the first run. It keeps
 *     the schedule from repeating a due time. The most recent run can have an older due time, for
 *     example if an administrator has repeated a failed run
 * @param exactlyOnce whether the job's option {@code exactlyOnce} has been on ever since the job
 *     last checked whether the store was restored from a backup. With that option, a run commits
 *     its work together with its record. So a restore of the whole database undoes both, and the
 *     run is safe to repeat
 * @param restoredAt the time of the last restore from a backup that the job has handled, or null
 * @param withholdsUntil missed due times up to this time do not run automatically, because they may
 *     have run and a restore has erased their record; null if there was no such restore
 * @param onTimeAt when the job last noted that Pacekeeper itself was delaying the next run, or
 *     null. For a minute after this time, that run is not skipped for being late
 * @param readsDueTime whether the application has called {@code dueTime()} since the last cleanup
 *     of this job. A node of version 0.10.0 drops this flag, and the next call sets it again
 */
record JobBookkeeping(
    @Nullable Instant latest,
    boolean exactlyOnce,
    @Nullable Instant restoredAt,
    @Nullable Instant withholdsUntil,
    @Nullable Instant onTimeAt,
    boolean readsDueTime) {
  static final JobBookkeeping NONE = new JobBookkeeping(null, false, null, null, null, false);

  private static final String KIND = "marks";

  static JobBookkeeping in(List<String> ledger) {
    for (String line : ledger) {
      if (line.startsWith(KIND + "\t")) {
        return LedgerText.read(
            line,
            fields ->
                new JobBookkeeping(
                    LedgerText.timeOrNull(fields[1]),
                    Boolean.parseBoolean(fields[2]),
                    LedgerText.timeOrNull(fields[3]),
                    LedgerText.timeOrNull(fields[4]),
                    fields.length > 5 ? LedgerText.timeOrNull(fields[5]) : null,
                    fields.length > 6 && Boolean.parseBoolean(fields[6])));
      }
    }
    return NONE;
  }

  String line() {
    String line = LedgerText.join(KIND, latest, exactlyOnce, restoredAt, withholdsUntil);
    if (readsDueTime) {
      return LedgerText.join(line, onTimeAt, true);
    }
    return onTimeAt == null ? line : LedgerText.join(line, onTimeAt);
  }

  JobBookkeeping begun(Instant due) {
    return new JobBookkeeping(
        latest == null ? due : JobRules.later(latest, due),
        exactlyOnce,
        restoredAt,
        withholdsUntil,
        /* onTimeAt= */ null,
        readsDueTime);
  }

  JobBookkeeping withExactlyOnce(boolean has) {
    return new JobBookkeeping(latest, has, restoredAt, withholdsUntil, onTimeAt, readsDueTime);
  }

  JobBookkeeping withOnTimeAt(Instant moment) {
    return new JobBookkeeping(
        latest, exactlyOnce, restoredAt, withholdsUntil, moment, readsDueTime);
  }

  JobBookkeeping withReadsDueTime(boolean reads) {
    return new JobBookkeeping(latest, exactlyOnce, restoredAt, withholdsUntil, onTimeAt, reads);
  }
}
