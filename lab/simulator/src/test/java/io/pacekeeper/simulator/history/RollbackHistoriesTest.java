package io.pacekeeper.simulator.history;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.admin.RaiseTokens;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.StoreRollback;
import io.pacekeeper.core.document.StoreRollback.NewTimeline;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.core.document.Transfer;
import io.pacekeeper.core.status.ClusterView;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedMachine;
import io.pacekeeper.simulator.cluster.SimulatedNode;
import io.pacekeeper.simulator.cluster.SimulationOptions;
import io.pacekeeper.simulator.invariant.DecisionsCanBeRepeated;
import io.pacekeeper.simulator.invariant.NothingStartsWhileUnclean;
import io.pacekeeper.simulator.job.SimulatedJobs;
import io.pacekeeper.simulator.seed.Seeds;
import io.pacekeeper.testkit.store.SimulatedStore;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The store goes back. The invariants judge overlaps, tokens and the due times of jobs. */
@Tag("slow")
class RollbackHistoriesTest {
  private static final Duration LIMIT = ofSeconds(30);
  private static final Seeds RANDOM_CLUSTERS = Seeds.of(4, 100);

  private SimulatedCluster cluster;

  private void create(long seed, boolean peers) {
    create(SimulationOptions.USUAL, seed, peers);
  }

  private void create(SimulationOptions options, long seed, boolean peers) {
    cluster = new SimulatedCluster(options, new SeededRandom(seed));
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
  void theHoldOutlivesEveryJvmAndIsNotShortened() {
    create(1, false);
    cluster.startAll();
    cluster.runFor(ofSeconds(5));
    long above = StoreRollback.termAbove(term().term(), cluster.wall());
    cluster.restore(cluster.store().backup(), false);
    Instant end = cluster.wall().plusSeconds(100);
    cluster
        .store()
        .write(
            DocumentKey.TERM,
            term().marked(new StoreRollback(cluster.wall(), above, ofSeconds(100))));
    cluster.runFor(ofSeconds(70));

    cluster.nodes().forEach(SimulatedNode::leave);
    cluster.runFor(ofSeconds(3));
    cluster.startAll();
    cluster.runFor(ofSeconds(2));

    Instant named = cluster.wall().plus(term().restored().holdLeft());
    assertThat(named).isBetween(end, end.plusSeconds(15));
    assertThat(ClusterView.of(cluster.store().readAll(), cluster.wall()).status().warnings())
        .anyMatch(text -> text.contains("until about " + named.truncatedTo(ChronoUnit.SECONDS)));
    assertThat(cluster.runUntil(ofSeconds(40), () -> term().hold().isZero())).isTrue();
    assertThat(cluster.wall()).isAfterOrEqualTo(end);
  }

  @Test
  void aNodeThatMakesTheHoldLongerKeepsANewTimelineButALossThatOnlyItNoticesIsApart() {
    create(1, false);
    cluster.restore(startAndBackUp(), false);
    NewTimeline timeline = new NewTimeline(Instant.EPOCH);
    long above = StoreRollback.termAbove(term().term(), cluster.wall());
    StoreRollback tooShort = new StoreRollback(cluster.wall(), above, ofSeconds(1), timeline);
    cluster.store().write(DocumentKey.TERM, term().marked(tooShort));

    assertThat(cluster.runUntil(ofSeconds(10), () -> term().hold().toSeconds() > 1)).isTrue();
    assertThat(term().restored().timeline()).isEqualTo(timeline);

    servesWithin(30);
    SimulatedStore.Backup later = cluster.store().backup();
    cluster.runFor(ofSeconds(3));
    cluster.restore(later, false);
    awaitHold();
    assertThat(term().restored().apartAt()).isEqualTo(term().restored().lastDueTime());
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
  void theLimitInTheReportOfAnotherNodeIsWaitedFor() {
    create(1, false);
    cluster.startAll();
    cluster.runFor(ofSeconds(5));
    cluster
        .store()
        .write(
            DocumentKey.report("away"),
            new ReportDocument("away/1.1", OrderNumber.NONE, false, new TreeMap<>())
                .withMaxLease(ofSeconds(100)));

    cluster.restore(startAndBackUp(), true);
    awaitHold();

    assertThat(term().hold()).isEqualTo(ofSeconds(110));
  }

  @Test
  void anAddressThatMovedToALostHostAfterTheBackupStartsNowhereElse() {
    create(1, false);
    cluster.hosts().declare("address", address -> {});
    SimulatedStore.Backup backup = startAndBackUp();
    holderOfTheAddress().leave();
    cluster.runFor(ofSeconds(5));
    cluster.startAll();
    cluster.runFor(ofSeconds(5));
    SimulatedNode lost = holderOfTheAddress();

    lost.kill();
    cluster.restore(backup, true);
    cluster.runFor(ofSeconds(30));

    assertThat(cluster.hosts().hosts("address"))
        .containsExactly(cluster.hosts().machine(lost.name()));
    lost.start();
    servesWithin(20);
  }

  private SimulatedNode holderOfTheAddress() {
    List<SimulatedMachine> hosts = cluster.hosts().hosts("address");
    return cluster.nodes().stream()
        .filter(node -> hosts.contains(cluster.hosts().machine(node.name())))
        .findAny()
        .orElseThrow();
  }

  @Test
  void theSurvivorsDoNotCountAsReplacementsOfACrashedNode() {
    create(1, false);
    cluster.startAll();
    cluster.runFor(ofSeconds(5));
    cluster.node("node3").kill();
    cluster.runFor(ofSeconds(10));
    SimulatedStore.Backup backup = cluster.store().backup();
    cluster.runFor(ofSeconds(3));

    cluster.restore(backup, true);
    cluster.runFor(ofSeconds(60));

    assertThat(ClusterView.of(cluster.store().readAll(), cluster.wall()).status().nodes())
        .hasSize(3);
  }

  @Test
  void aMoveIsNoLossForWaitingNodesWhoseAddressNowLeadsToTheNewStore() {
    create(1, false);
    startAndBackUp();
    ConfigDocument open = retire();
    List<Stored> copies =
        cluster.store().backup().documents().stream()
            .map(one ->
                new Stored(
                    one.key(),
                    0,
                    7,
                    0,
                    7,
                    one.key().equals(DocumentKey.CONFIG) ? open : one.document(),
                    null))
            .toList();

    cluster.store().restore(new SimulatedStore.Backup(copies, 7), true);

    servesWithin(5);
    assertThat(term().restored()).isNull();
  }

  @Test
  void aLostRetirementIsALoss() {
    create(1, false);
    SimulatedStore.Backup backup = startAndBackUp();
    retire();

    cluster.restore(backup, true);

    awaitHold();
  }

  /** Returns the configuration from before. */
  private ConfigDocument retire() {
    ConfigDocument open = cluster.stored(DocumentKey.CONFIG).as(ConfigDocument.class);
    cluster
        .store()
        .write(
            DocumentKey.CONFIG,
            open.withTransfer(new Transfer(Transfer.Stage.RETIRED, "move", "ann", cluster.wall())));
    cluster.runFor(ofSeconds(10));
    return open;
  }

  @Test
  void onlyAConfirmationEndsTheWaitEarly() {
    create(1, true);
    cluster.restore(startAndBackUp(), false);
    cluster.runFor(ofSeconds(3));

    cluster.administrator().attempt(new RaiseTokens("shop", null, false));
    cluster.runFor(ofSeconds(3));
    assertThat(term().hold()).isEqualTo(ofSeconds(33));

    cluster.administrator().attempt(new RaiseTokens("shop", null, true));
    servesWithin(3);
    assertThat(cluster.administrator().attempt(new RaiseTokens("shop", null, true))).isNull();
  }

  @Test
  void thatConfirmationKeepsANewTimeline() {
    create(1, false);
    cluster.promote(startAndBackUp());
    awaitHold();

    cluster.administrator().attempt(new RaiseTokens("shop", null, true));

    assertThat(term().hold()).isZero();
    assertThat(term().restored().apartAt()).isNull();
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
      cluster.administrator().attempt(new RaiseTokens("shop", null, false));
      cluster.startAll();
      cluster.runFor(ofSeconds(12));
      assertThat(jobs.calls()).isGreaterThan(before);
    }
  }

  @Test
  void groupsClonesAndAgentsRecover() {
    for (long seed : Seeds.of(2, 50).stream().toArray()) {
      SeededRandom random = new SeededRandom(seed);
      create(SimulationOptions.draw(random).withAllFeatures(random), seed, seed % 2 == 0);
      cluster.supervise(true);
      cluster.hosts().declareAddresses();

      assertThatCode(
              () -> {
                cluster.restore(startAndBackUp(), random.chance(0.5));
                awaitHold();
                servesWithin(120);
              })
          .as("-Dpacekeeper.seed=" + seed)
          .doesNotThrowAnyException();
    }
  }

  @Test
  void randomClustersRecover() {
    for (long seed : RANDOM_CLUSTERS.stream().toArray()) {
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

  private void wipe() {
    cluster.restore(new SimulatedStore.Backup(List.of(), 0), true);
  }

  private void createWith(int nodes, long seed, boolean peers) {
    create(SimulationOptions.USUAL.with(nodes, SimulationOptions.USUAL.resources()), seed, peers);
  }

  /** Asserts that the hold, which has just begun, is the only one. */
  private void servesAfterOneHold() {
    cluster.runFor(ofSeconds(2)); // A node that knows of a longer lease marks the loss again.
    StoreRollback mark = term().restored();
    assertThat(cluster.runUntil(mark.hold().plusSeconds(3), () -> term().hold().isZero())).isTrue();
    servesWithin(80);
    cluster.runFor(ofSeconds(20));
    assertThat(term().restored().term()).as("the last mark").isEqualTo(mark.term());
  }

  @Test
  void aWipeWaitsForNodesThatRunOnPromises() {
    createWith(4, 1, false);
    List<SimulatedNode> away = cluster.nodes().subList(0, 2);
    away.forEach(node -> cluster.peers().turnOn(node.name(), LIMIT));
    away.forEach(SimulatedNode::start);
    cluster.runFor(ofSeconds(5));
    cluster.startAll();
    cluster.runFor(ofSeconds(5));

    away.forEach(node -> cutOff(node, ofSeconds(60)));
    wipe();
    cluster.runFor(ofSeconds(20));

    assertThat(away).allMatch(node -> node.process().runsOnPromises());
    servesWithin(120);
  }

  @Test
  void theElectionDoesNotWaitAgainForANodeThatDiedAfterItMarkedAWipe() {
    createWith(4, 1, false);
    startAndBackUp();
    wipe();
    cluster.runFor(ofSeconds(3));
    String writer = term().node();

    // The node joins again within milliseconds, so its traces are removed afterwards.
    cluster.node(writer).kill();
    cluster.store().readAll().stream()
        .map(Stored::key)
        .filter(key -> key.node().equals(writer))
        .forEach(cluster.store()::delete);

    cluster.runFor(term().hold().plusSeconds(3));
    assertThat(ClusterView.of(cluster.store().readAll(), cluster.wall()).status().resources())
        .isNotEmpty()
        .allMatch(resource -> resource.active().stream().anyMatch(place -> place.confirmed()));
  }

  @Test
  void randomClustersWaitOnceAfterAWipeARestoreOrAPromotion() {
    for (long seed : Seeds.of(6, 150).stream().toArray()) {
      createWith(4 + Math.floorMod(seed, 3), seed, seed % 2 == 0);
      SeededRandom random = cluster.random().fork();
      new SimulatedJobs(cluster, ids(), ofSeconds(2));

      assertThatCode(
              () -> {
                SimulatedStore.Backup backup = startAndBackUp();
                int loss = random.below(4);
                if (loss > 0 && random.chance(0.5)) {
                  cutOff(
                      random.pick(cluster.nodes()), Duration.ofMillis(random.between(0, 40_000)));
                }
                switch (loss) {
                  case 0 -> cluster.promote(backup);
                  case 1 -> cluster.restore(backup, true);
                  default -> wipe();
                }
                cluster.runUntil(ofSeconds(10), () -> cluster.stored(DocumentKey.TERM) != null);
                awaitHold();
                servesAfterOneHold();
              })
          .as("-Dpacekeeper.seed=" + seed)
          .doesNotThrowAnyException();
    }
  }

  @Test
  void aRunMayBeginJustAfterTheStoreHasLostItsRecord() {
    recover(17988863850084L);
  }

  private void recover(long seed) {
    create(seed, seed % 2 == 0);
    if (RANDOM_CLUSTERS.isReplay()) {
      cluster.history().listen(System.out::println);
    }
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
