package io.pacekeeper.simulator.life;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.core.admin.RaiseTokens;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.PlanDocument;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.jobs.status.JobStatus;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedNode;
import io.pacekeeper.simulator.invariant.Happening;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A promotion loses commits three minutes before the jobs are due. They run twice an hour. */
@Tag("thorough")
class LostRunWaitTest {
  private final BillingCluster shop = new BillingCluster(1, new DueTimeJudge.Minutes(4, 30));
  private final SimulatedCluster cluster = shop.cluster;
  private final Instant due = shop.schedule.schedule().after(cluster.wall(), cluster.wall());

  @BeforeEach
  void promote() {
    shop.lose(() -> runUntil(-3), true);
    runUntil(4);
    assertThat(shop.status().warnings())
        .anyMatch(text -> text.matches("job report0 waits.*pk token raise --confirm-stopped"));
  }

  private void runUntil(int minutesAfterDue) {
    cluster.runFor(Duration.between(cluster.wall(), due.plus(ofMinutes(minutesAfterDue))));
  }

  private void restartAll() {
    cluster.nodes().forEach(SimulatedNode::kill);
    cluster.runFor(ofSeconds(1));
    cluster.startAll();
  }

  /** Returns the last run of the job with {@code catchUp = 0}. */
  private JobStatus.Run lastRun() {
    return JobStatus.of(
            cluster
                .stored(DocumentKey.checkpoints("report0"))
                .as(CheckpointsDocument.class)
                .values())
        .orElseThrow()
        .last();
  }

  private TermDocument term() {
    return cluster.stored(DocumentKey.TERM).as(TermDocument.class);
  }

  @Test
  void theWaitOutlivesAllJvmsAndEndsWithTheRun() {
    restartAll();
    runUntil(9);
    assertThat(lastRun()).isNull();

    runUntil(11);
    assertThat(lastRun().dueTime()).isEqualTo(due);

    runUntil(28);
    restartAll();
    runUntil(31);
    assertThat(lastRun().dueTime()).as("nobody waits again").isEqualTo(due.plus(ofMinutes(30)));
  }

  @Test
  void itsNotesKeepTheDcAndItsPlansAndComeToAnEnd() {
    List<ClusterEvent> events = new ArrayList<>();
    cluster
        .history()
        .keep((happening, world) -> {
          if (happening instanceof Happening.Told told) {
            events.add(told.event());
          }
        });
    runUntil(12);
    int version = cluster.stored(DocumentKey.TERM).version();
    runUntil(14);

    assertThat(events).noneMatch(ClusterEvent.DcElected.class::isInstance);
    assertThat(cluster.stored(DocumentKey.TERM).version()).isEqualTo(version);
    assertThat(cluster.stored(DocumentKey.plan(term().node())).as(PlanDocument.class).basis())
        .containsEntry(DocumentKey.TERM, version);
  }

  @Test
  void aConfirmationWhileNoJobIsActiveAlsoBeginsTheRun() {
    cluster.nodes().forEach(SimulatedNode::kill);
    shop.command(new RaiseTokens("shop", null, true));
    cluster.startAll();
    runUntil(6);

    assertThat(lastRun().dueTime()).isEqualTo(due);
  }

  @Test
  void theAdvisedConfirmationBeginsTheRunAndWithholdsNothingNew() {
    Instant lastDueTime = term().restored().lastDueTime();

    shop.command(new RaiseTokens("shop", null, true));
    cluster.runFor(ofSeconds(10));

    assertThat(lastRun().dueTime()).isEqualTo(due);
    assertThat(term().restored().lastDueTime()).isEqualTo(lastDueTime);
    assertThat(shop.status().warnings()).noneMatch(text -> text.matches(".*(waits|withholds).*"));
  }
}
