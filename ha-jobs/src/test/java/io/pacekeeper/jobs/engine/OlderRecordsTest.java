package io.pacekeeper.jobs.engine;

import static io.pacekeeper.jobs.engine.JobBench.at;
import static io.pacekeeper.jobs.engine.JobBench.hourly;
import static io.pacekeeper.jobs.engine.JobBench.rules;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.internal.JobRecord;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests a takeover from a node of version 0.5, which stores the job's status and leaves the ledger
 * unchanged.
 */
class OlderRecordsTest {
  private final JobBench job = new JobBench(hourly(1000, false));

  /**
   * Simulates a node of version 0.5: runs an action, keeps only its changes to the job's status,
   * and then lets a current node take over.
   */
  private void onAnOlderNode(int until, Runnable what) {
    List<String> ledger = job.stored.ledger();
    what.run();
    job.stored = new JobRecord(job.passUntil(until).stored.checkpoints(), ledger);
    job.startAt(until);
  }

  private void restore(int minute) {
    job.restoredAt = at(minute);
    job.startAt(minute);
    job.passUntil(minute);
  }

  @Test
  void whatHasSucceededBetweenTwoRestoresIsOnlyCounted() {
    job.passUntil(0);
    onAnOlderNode(
        420,
        () -> {
          restore(61);
          job.passUntil(300);
          restore(361);
        });

    assertThat(job.passUntil(420).open()).containsExactly(at(60), at(360));
    assertThat(job.ledger().unlisted().count()).isEqualTo(4);
  }

  @Test
  void anOlderWithheldTimeStaysWhenItHasRunALaterOne() {
    job.failAt(0);
    job.passUntil(120);
    restore(190);
    onAnOlderNode(
        191,
        () -> {
          job.trigger();
          job.cleanUp();
        });

    assertThat(job.passUntil(191).open()).containsExactly(at(0));
  }

  @Test
  void withheldTimesAreThoseOfTheScheduleThatItHad() {
    job.passUntil(0);
    onAnOlderNode(190, () -> restore(190));
    job.rules = rules(CronSchedule.parse("*/20 * * * *", ZoneOffset.UTC), 1000, 0, false);
    job.startAt(191);

    assertThat(job.passUntil(191).open()).containsExactly(at(60), at(120), at(180));
  }

  @Test
  void aRunThatCrashedBeforeItTookOverIsOpen() {
    job.work = run -> run.dueTime().equals(at(0)) ? JobBench.Work.HANGS : JobBench.Work.SUCCEEDS;
    job.passUntil(1);
    onAnOlderNode(70, () -> job.startAt(2));

    assertThat(job.passUntil(70).open()).containsExactly(at(0));
  }
}
