package io.pacekeeper.simulator.history;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.admin.RaiseTokens;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.simulator.job.SimulatedJobs;
import io.pacekeeper.simulator.seed.Seeds;
import io.pacekeeper.testkit.invariant.DecisionsCanBeRepeated;
import io.pacekeeper.testkit.invariant.NothingStartsWhileUnclean;
import io.pacekeeper.testkit.simulation.SeededRandom;
import io.pacekeeper.testkit.simulation.SimulatedCluster;
import io.pacekeeper.testkit.simulation.SimulatedNode;
import io.pacekeeper.testkit.simulation.SimulationOptions;
import io.pacekeeper.testkit.store.SimulatedStore;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The store goes back. The invariants judge overlaps, tokens and the due times of jobs. */
class RollbackHistoriesTest {
  private static final Duration LIMIT = ofSeconds(30);

  private SimulatedCluster cluster;

  private void create(long seed, boolean peers) {
    cluster = new SimulatedCluster(SimulationOptions.USUAL, new SeededRandom(seed));
    cluster.history().omit(DecisionsCanBeRepeated.class);
    // Nobody can confirm the death of a node that the store has forgotten.
    cluster.history().omit(NothingStartsWhileUnclean.class);
    cluster.supervise(false);
    cluster.configure();
    if (peers) {
      cluster.nodes().forEach(node -> cluster.peers().turnOn(node.name(), LIMIT));
    }
  }

  private List<String> ids() {
    return cluster.options().resources().definitions().stream()
        .map(ResourceDefinition::id)
        .toList();
  }

  private SimulatedStore.Backup startAndBackUp() {
    cluster.startAll();
    cluster.runFor(ofSeconds(5));
    SimulatedStore.Backup backup = cluster.store().backup();
    cluster.runFor(ofSeconds(3));
    return backup;
  }

  private TermDocument term() {
    return cluster.stored(DocumentKey.TERM).as(TermDocument.class);
  }

  private static void cutOff(SimulatedNode node, Duration time) {
    node.process().layer().breakConnection(0, 0, 0, time.toNanos());
  }

  private void awaitHold() {
    assertThat(cluster.runUntil(ofSeconds(10), () -> !term().hold().isZero())).isTrue();
  }

  private void servesWithin(int seconds) {
    cluster.runUntil(
        ofSeconds(seconds), () -> term().hold().isZero() && cluster.unrest(Duration.ZERO) == null);
    assertThat(term().hold()).isZero();
    assertThat(cluster.unrest(Duration.ZERO)).isNull();
  }

  @Test
  void theStatusNamesTheCauseAndTheServicesComeBack() {
    create(1, false);

    cluster.restore(startAndBackUp(), true);
    cluster.runFor(ofSeconds(5));

    ClusterView view = ClusterView.of(cluster.store().readAll(), cluster.wall());
    assertThat(view.status().dc()).isNull();
    assertThat(view.status().warnings()).anyMatch(text -> text.contains("went back"));
    assertThat(view.explain(ids().get(0)).toString())
        .contains("runs nowhere, because the store went back");
    servesWithin(10);
  }

  @Test
  void nodesThatTheBackupDoesNotKnowAreWaitedForWithTheirPromises() {
    create(1, false);
    SimulatedNode old = cluster.nodes().get(0);
    List<SimulatedNode> unknown = cluster.nodes().subList(1, 3);
    old.start();
    cluster.runFor(ofSeconds(2));
    SimulatedStore.Backup backup = cluster.store().backup();
    old.leave();
    unknown.forEach(node -> cluster.peers().turnOn(node.name(), LIMIT));
    unknown.forEach(SimulatedNode::start);
    cluster.runFor(ofSeconds(5));
    old.start();
    cluster.runFor(ofSeconds(3));

    unknown.forEach(node -> cutOff(node, ofSeconds(40)));
    cluster.restore(backup, true);
    cluster.runFor(ofSeconds(20));

    assertThat(unknown).allMatch(node -> node.process().runsOnPromises());
    long marked = term().term();
    servesWithin(30);
    assertThat(term().restored().term()).as("the mark after the late nodes").isEqualTo(marked);
  }

  @Test
  void noLeaseFromBeforeTheMarkCanBeRenewed() {
    create(1, false);
    SimulatedStore.Backup backup = startAndBackUp();
    SimulatedNode away = cluster.nodes().get(2);
    Stored held = cluster.stored(DocumentKey.lease(away.name()));

    cutOff(away, LIMIT);
    cluster.restore(backup, true);
    awaitHold();

    assertThat(cluster.stored(held.key()).created()).isNotEqualTo(held.created());
    assertThat(cluster.stored(held.key()).as(LeaseDocument.class).state())
        .isEqualTo(LeaseDocument.State.ENDING);
  }

  @Test
  void onlyAConfirmationEndsTheWaitEarly() {
    create(1, true);
    cluster.restore(startAndBackUp(), false);
    cluster.runFor(ofSeconds(3));

    cluster.administrator().attempt(new RaiseTokens("shop", null));
    cluster.runFor(ofSeconds(3));
    assertThat(term().hold()).isEqualTo(ofSeconds(33));

    cluster.administrator().attempt(new RaiseTokens("shop", null, true));
    servesWithin(3);
    assertThat(cluster.administrator().attempt(new RaiseTokens("shop", null, true))).isNull();
  }

  @Test
  void aBackupThatIsRestoredTwiceRepeatsNoTokenAndNoDueTime() {
    create(1, false);
    SimulatedJobs jobs = new SimulatedJobs(cluster, ids(), ofSeconds(1));
    SimulatedStore.Backup backup = startAndBackUp();

    for (int restore = 0; restore < 2; restore++) {
      cluster.nodes().forEach(SimulatedNode::kill);
      cluster.runFor(ofSeconds(3));
      int before = jobs.calls();
      cluster.restore(backup, true);
      cluster.administrator().attempt(new RaiseTokens("shop", null));
      cluster.startAll();
      cluster.runFor(ofSeconds(12));
      assertThat(jobs.calls()).isGreaterThan(before);
    }
  }

  @Test
  void randomClustersRecover() {
    for (long seed : Seeds.of(4, 100).stream().toArray()) {
      try {
        recover(seed);
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError(
            "replay with -Dpacekeeper.seed="
                + seed
                + ": "
                + e
                + "\n"
                + String.join("\n", cluster.history().tail()),
            e);
      }
    }
  }

  private void recover(long seed) {
    create(seed, seed % 2 == 0);
    SeededRandom random = cluster.random().fork();
    SimulatedJobs jobs = new SimulatedJobs(cluster, ids(), ofSeconds(2));
    SimulatedStore.Backup backup = startAndBackUp();
    for (int left = 1 + random.below(2); left > 0; left--) {
      SimulatedNode node = random.pick(cluster.nodes());
      if (random.chance(0.5)) {
        node.kill();
        node.start();
        cluster.runFor(Duration.ofMillis(random.between(0, 8_000)));
      }
      if (random.chance(0.5)) {
        cutOff(random.pick(cluster.nodes()), Duration.ofMillis(random.between(0, 40_000)));
      }
      cluster.restore(backup, random.chance(0.5));
      awaitHold();
      servesWithin(80);
      int before = jobs.calls();
      cluster.runFor(ofSeconds(6));
      assertThat(jobs.calls()).isGreaterThan(before);
    }
  }
}
