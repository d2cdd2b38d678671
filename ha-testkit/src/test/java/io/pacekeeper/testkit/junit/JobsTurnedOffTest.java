package io.pacekeeper.testkit.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.Job;
import io.pacekeeper.jobs.JobRun;
import io.pacekeeper.jobs.status.JobLedger;
import io.pacekeeper.runtime.NodeBuilder;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Jobs that are due each minute are turned off for three minutes. */
class JobsTurnedOffTest {
  private static final Duration OFF = Duration.ofMinutes(3);

  @AutoClose private final TestCluster cluster = TestCluster.inMemory(2);

  /** The minutes of the due times. */
  private final List<Integer> billed = new CopyOnWriteArrayList<>();

  private final List<Integer> mailed = new CopyOnWriteArrayList<>();

  class On {
    @HaJob(value = "billing", cron = "0 * * * * *", zone = "UTC", catchUp = 1000)
    public void bill(JobRun run) {
      billed.add(run.dueTime().atZone(ZoneOffset.UTC).getMinute());
    }

    @HaJob(value = "mail", cron = "0 * * * * *", zone = "UTC")
    public void mail(JobRun run) {
      mailed.add(run.dueTime().atZone(ZoneOffset.UTC).getMinute());
    }
  }

  static class Off {
    @HaJob(value = "billing", cron = "-")
    public void bill() {}

    @HaJob(value = "mail", cron = "-")
    public void mail() {}
  }

  private static Consumer<NodeBuilder<?>> release(Object jobs) {
    return node -> Job.annotated(jobs).forEach(node::resource);
  }

  @BeforeEach
  void start() {
    cluster.start(release(new On()));
    cluster.advance(Duration.ofSeconds(90));
  }

  private void turnOnAndAwait(int next) {
    cluster.advance(OFF);
    cluster.rollOut(release(new On()));
    cluster.await(() -> billed.contains(next) && mailed.contains(next));
  }

  private void ranOnlyFor(Integer... minutes) {
    assertThat(billed).containsExactly(minutes);
    assertThat(mailed).containsExactly(minutes);
    assertThat(
            JobLedger.of(cluster.admin().checkpoints("billing").get(0)).orElseThrow().turnedOff())
        .hasSize(1);
  }

  @Test
  void theyMissNothingMeanwhile() {
    cluster.rollOut(release(new Off()));
    turnOnAndAwait(5);

    ranOnlyFor(1, 5);
  }

  @Test
  void theyMissNothingIfTheNodesOfTheRolloutHaveNewNames() {
    cluster.rollOutWithNewNames(release(new Off()));
    turnOnAndAwait(6);

    ranOnlyFor(1, 2, 6);
  }

  @Test
  void theyMakeUpForTheTimeIfAReleaseHadMerelyRemovedThem() {
    cluster.rollOut(node -> {});
    turnOnAndAwait(5);

    assertThat(billed).containsExactly(1, 2, 3, 4, 5);
    assertThat(mailed).containsExactly(1, 4, 5);
  }

  @Test
  void theBuilderTurnsThemOffTooAndARequestForARunSaysSo() {
    cluster.rollOut(node ->
        node.resource(Job.cron("billing", "-", run -> {}).build())
            .resource(Job.cron("mail", "-", ZoneOffset.UTC, run -> {}).build()));

    assertThatThrownBy(cluster.admin().trigger("billing")::apply)
        .hasMessageContaining("job billing is turned off");
    turnOnAndAwait(5);
    ranOnlyFor(1, 5);
  }
}
