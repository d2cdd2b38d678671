package io.pacekeeper.jobs.engine;

import static io.pacekeeper.jobs.engine.JobBench.at;
import static io.pacekeeper.jobs.engine.JobBench.hourly;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.internal.JobRecord;
import io.pacekeeper.jobs.status.JobLedger.Entry;
import io.pacekeeper.jobs.status.JobStatus.Result;
import io.pacekeeper.jobs.status.LedgerText;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests what a job's ledger records about the latest runs. */
class LedgerRunsTest {
  private final JobBench job = new JobBench(hourly(1, false));

  @Test
  void itHasTheLastTenRunsAndEachCostsTwoWrites() {
    job.passUntil(0).saves = 0;
    job.passUntil(12 * 60);

    assertThat(job.saves).isEqualTo(2 * 12);
    assertThat(job.ledger().runs())
        .hasSize(10)
        .first()
        .isEqualTo(
            new Entry(
                at(720), 1, "node1", at(720), at(720), Result.SUCCEEDED, null, false, List.of()));
  }

  @Test
  void theLastFailureAndItsCausesStayUntilTheNextSuccess() {
    job.work = run -> run.dueTime().equals(at(0)) ? JobBench.Work.THROWS : JobBench.Work.HANGS;
    for (long hour = 1; hour <= 12; hour++) {
      job.passUntil(60 * hour).startAt(60 * hour + 1);
    }
    job.passUntil(13 * 60);
    assertThat(job.ledger().runs().get(1).duration()).as("of a crash").isEmpty();
    assertThat(job.ledger().lastFailure().causes())
        .containsExactly(
            "java.lang.IllegalStateException: export failed",
            "java.sql.SQLException: wrong password");

    job.finish();

    assertThat(job.ledger().lastFailure()).isNull();
  }

  @Test
  void aLongChainKeepsItsInnermostCause() {
    Throwable thrown = new SQLException("the\tfirst\ncause");
    for (int i = 0; i < 50; i++) {
      thrown = new IllegalStateException("wrapper " + i, thrown);
    }
    assertThat(Causes.of(thrown))
        .hasSize(6)
        .contains("... 46 more")
        .endsWith("java.sql.SQLException: the first cause");
  }

  @Test
  void causesInACircleAreToldOnce() {
    Throwable outer = new IllegalStateException("outer");
    outer.initCause(new SQLException("inner", outer));
    assertThat(Causes.of(outer)).hasSize(2);
  }

  @Test
  void theLargestLedgerFitsItsBound() {
    JobBench billing = new JobBench(hourly(1000, true));
    for (int i = 0; i < 9; i++) {
      billing.thrown = new IllegalStateException("😀".repeat(1000), billing.thrown);
    }
    billing.work =
        run ->
            run.dueTime().isAfter(at(60 * 600)) || run.dueTime().getEpochSecond() % 7200 == 0
                ? JobBench.Work.THROWS
                : JobBench.Work.SUCCEEDS;
    billing.passUntil(0).startAt(60 * 620);
    billing.passUntil(60 * 620);

    String text = String.join("", billing.stored.ledger());
    assertThat(StandardCharsets.UTF_8.newEncoder().canEncode(text)).isTrue();
    assertThat(text.getBytes(StandardCharsets.UTF_8))
        .hasSizeBetween(20_000, JobRecord.MAX_LEDGER_BYTES);
  }

  @Test
  void aDamagedLedgerIsNotTakenForNoneButLaterVersionsMayAddToIt() {
    List<String> later = new ArrayList<>(job.passUntil(0).stored.ledger());
    later.replaceAll(line -> line + "\tmore");
    later.add("news\t1");
    assertThat(LedgerText.parse(later)).isEqualTo(job.ledger());
    assertThatThrownBy(() -> LedgerText.parse(List.of("open\tsoon")))
        .hasMessageContaining("pk checkpoint reset");
  }

  @Test
  void aLedgerIsDamagedIfItsFirstOpenDueTimeHasNoSchedule() {
    assertThatThrownBy(() -> LedgerText.parse(List.of("open\t0\t0\t1\tMISSED\t0\t\t")))
        .hasMessageContaining("pk checkpoint reset");
  }
}
