package io.pacekeeper.simulator.life;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.admin.RaiseTokens;
import io.pacekeeper.core.document.CheckpointsDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Grace;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedNode;
import io.pacekeeper.simulator.cluster.SimulatedProcess;
import io.pacekeeper.simulator.cluster.SimulatedResources;
import io.pacekeeper.simulator.cluster.SimulationOptions;
import io.pacekeeper.simulator.job.SimulatedJobs;
import io.pacekeeper.testkit.store.SimulatedStore;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What ends the wait for a run whose node is lost, with the default lease and companions. */
@Tag("slow")
class GraceEndsTest {
  private final SimulationOptions options =
      SimulationOptions.defaults(List.of()).with(3, SimulatedResources.plain(1));
  private final SimulatedCluster cluster = new SimulatedCluster(options, new SeededRandom(1));
  private final String job = options.resourceNames().get(0);
  private SimulatedJobs jobs;

  private void start(SimulatedJobs these) {
    jobs = these;
    cluster.supervise(false);
    cluster.configure();
    cluster.startAll();
    untilNextRun();
  }

  /** Returns the node of a run that takes an hour, and ignores its interrupt. */
  private SimulatedNode startLongRun() {
    start(SimulatedJobs.withLongRuns(cluster, List.of(job), ofMinutes(60), ofMinutes(60)));
    cluster.runFor(ofSeconds(10));
    return cluster.node(grace().node());
  }

  private Grace grace() {
    return cluster.stored(DocumentKey.checkpoints(job)).as(CheckpointsDocument.class).grace();
  }

  private Duration untilNextRun() {
    int before = jobs.calls();
    long since = cluster.nanos();
    assertThat(cluster.runUntil(ofMinutes(10), () -> jobs.calls() > before)).isTrue();
    return Duration.ofNanos(cluster.nanos() - since);
  }

  @Test
  void afterACrashWithACompanionTheRunIsRepeatedAtOnce() {
    startLongRun().kill();

    assertThat(untilNextRun()).isLessThan(ofSeconds(1));
  }

  @Test
  void aNodeThatIsCutOffIsHaltedBeforeTheRepetition() {
    SimulatedNode lost = startLongRun();
    long away = ofMinutes(60).toNanos();

    cluster.companions().stream()
        .filter(one -> cluster.nodeOf(one.name()).equals(lost.name()))
        .forEach(one -> one.layer().breakConnection(0, 0, 0, away));
    lost.process().layer().breakConnection(0, 0, 0, away);

    assertThat(untilNextRun()).isBetween(ofSeconds(150), ofSeconds(160));
    assertThat(lost.process()).isNull();
  }

  static IntStream steps() {
    return IntStream.range(0, 40);
  }

  /** The runs have no grace, and ignore their interrupts. */
  @ParameterizedTest
  @MethodSource("steps")
  void aPauseAtAnyStepBeforeARunLeadsToNoOverlap(int steps) {
    SimulatedProcess home = justBeforeARun();

    home.strikeAfter(steps, home::pause);
    cluster.runFor(ofSeconds(40));
    home.resume(false);

    untilNextRun();
  }

  @Test
  void aJvmOutlivesAPauseInWhichItsJobBecomesDue() {
    SimulatedProcess home = justBeforeARun();

    home.pause();
    cluster.runFor(ofSeconds(40));
    home.resume(false);
    cluster.runFor(ofSeconds(10));

    assertThat(cluster.isGone(home.name())).isFalse();
    assertThat(jobs.calls()).isEqualTo(2);
  }

  private SimulatedProcess justBeforeARun() {
    start(SimulatedJobs.withLongRuns(cluster, List.of(job), ofSeconds(5), ofSeconds(50)));
    SimulatedProcess home =
        cluster.processes().stream()
            .filter(one -> !jobs.restOfRun(job, one.name()).isZero())
            .findFirst()
            .orElseThrow();
    cluster.runFor(jobs.restOfRun(job, home.name()).plusMillis(4_500));
    return home;
  }

  /** Has the store go back, so that its hold ends 24 s before a job of five minutes is due. */
  private void goBack() {
    start(new SimulatedJobs(cluster, List.of(job), ofMinutes(5)));
    cluster.runFor(ofSeconds(200));
    SimulatedStore.Backup backup = cluster.store().backup();
    cluster.runFor(ofSeconds(10));
    cluster.restore(backup, true);
    cluster.runFor(ofSeconds(100));
  }

  private ClusterView view() {
    return ClusterView.of(cluster.store().readAll(), cluster.wall());
  }

  private void raiseTokens(boolean confirmStopped) {
    cluster.administrator().attempt(new RaiseTokens("shop", null, confirmStopped));
  }

  @Test
  void afterTheStoreWentBackARunWaitsForTheLongestGraceOfItsJob() {
    goBack();

    assertThat(untilNextRun()).isBetween(ofSeconds(95), ofSeconds(105));
  }

  @Test
  void onlyAConfirmationEndsThatWait() {
    goBack();
    raiseTokens(false);
    assertThat(
            view()
                .document(DocumentKey.TERM, TermDocument.class)
                .restored()
                .sinceLostLeases(cluster.wall()))
        .isZero();

    raiseTokens(true);
    assertThat(
            view()
                .document(DocumentKey.TERM, TermDocument.class)
                .restored()
                .sinceLostLeases(cluster.wall()))
        .isNull();
  }
}
