package io.pacekeeper.simulator.history;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.admin.SetProperties;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedNode;
import io.pacekeeper.simulator.cluster.SimulatedResources;
import io.pacekeeper.simulator.cluster.SimulationOptions;
import io.pacekeeper.simulator.invariant.DecisionsCanBeRepeated;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.invariant.NothingStartsWhileUnclean;
import io.pacekeeper.simulator.job.SimulatedJobs;
import io.pacekeeper.simulator.seed.Seeds;
import io.pacekeeper.testkit.store.SimulatedStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A replica is promoted under the nodes. The invariants judge overlaps, tokens and due times. */
@Tag("slow")
class PromotionHistoriesTest {
  private static final Duration LEASE = SimulationOptions.USUAL.lease().length();
  private static final Duration LIMIT = ofSeconds(30);

  private final List<SimulatedStore.Backup> states = new ArrayList<>();
  private SimulatedCluster cluster;
  private SimulatedJobs jobs;
  private int marks;
  private int starts;

  /** Starts all nodes but the last. */
  private void start(SimulationOptions options, long seed, boolean peers, boolean withJobs) {
    cluster = new SimulatedCluster(options, new SeededRandom(seed));
    cluster.history().omit(DecisionsCanBeRepeated.class);
    // Nobody can confirm the death of a node that the store has forgotten.
    cluster.history().omit(NothingStartsWhileUnclean.class);
    cluster.supervise(false);
    cluster.configure();
    if (peers) {
      cluster.nodes().forEach(node -> cluster.peers().turnOn(node.name(), LIMIT));
    }
    List<String> ids =
        options.resources().definitions().stream().map(ResourceDefinition::id).toList();
    jobs = withJobs ? new SimulatedJobs(cluster, ids.subList(0, 3), ofSeconds(1)) : null;
    cluster.history().keep((happening, world) -> count(happening));
    known().forEach(SimulatedNode::start);
    cluster.runFor(ofSeconds(6));
    marks = 0;
    starts = 0;
  }

  private void start(boolean peers) {
    start(SimulationOptions.USUAL.with(4, SimulatedResources.plain(4)), 1, peers, true);
  }

  private void count(Happening happening) {
    if (happening instanceof Happening.Written && !term().hold().isZero()) {
      marks++;
    } else if (happening instanceof Happening.Told told
        && told.event() instanceof ClusterEvent.ResourceStarted) {
      starts++;
    }
  }

  private List<SimulatedNode> known() {
    return cluster.nodes().subList(0, cluster.nodes().size() - 1);
  }

  private SimulatedNode stranger() {
    return Iterables.getLast(cluster.nodes());
  }

  private TermDocument term() {
    Stored stored = cluster.stored(DocumentKey.TERM);
    return stored == null ? new TermDocument(1, "", "") : stored.as(TermDocument.class);
  }

  private SimulatedNode dc() {
    return cluster.node(term().node());
  }

  private SimulatedNode other() {
    return known().stream().filter(node -> node != dc()).findFirst().orElseThrow();
  }

  private static void cutOff(SimulatedNode node, Duration time) {
    node.process().layer().breakConnection(0, 0, 0, time.toNanos());
  }

  /** What it sends still arrives. */
  private static void deafen(SimulatedNode node, Duration time) {
    node.process().layer().deafen(time.toNanos(), time.toNanos());
  }

  private void switchOver(Duration outage) {
    cluster.store().stop();
    cluster.runFor(outage);
    cluster.promote(cluster.store().replicate());
    cluster.store().restart();
  }

  private void servesWithin(int seconds) {
    cluster.runUntil(
        ofSeconds(seconds),
        () -> {
          cluster.startAll();
          return term().hold().isZero() && cluster.unrest(Duration.ZERO) == null;
        });
    assertThat(term().hold()).isZero();
    assertThat(cluster.unrest(Duration.ZERO)).isNull();
  }

  private void nothingHasStopped() {
    int before = jobs.calls();
    cluster.runFor(ofSeconds(15));
    assertThat(marks).as("marks").isZero();
    assertThat(starts).as("starts").isZero();
    assertThat(jobs.calls()).isGreaterThan(before + 5);
  }

  private Duration untilElection() {
    long promoted = cluster.nanos();
    assertThat(cluster.runUntil(ofSeconds(10), () -> !term().hold().isZero()))
        .as("a mark")
        .isTrue();
    assertThat(cluster.runUntil(ofSeconds(60), () -> term().hold().isZero())).isTrue();
    return Duration.ofNanos(cluster.nanos() - promoted);
  }

  @Test
  void switchoversStopNothing() {
    start(false);

    for (int i = 0; i < 3; i++) {
      switchOver(ofSeconds(1));
      nothingHasStopped();
    }
  }

  @Test
  void aLongSwitchoverOnThePromisesOfPeersStopsNothing() {
    start(true);

    switchOver(LEASE.multipliedBy(5));

    nothingHasStopped();
  }

  @Test
  void onPromisesTheLastNodeMayComeMoreThanALeaseAfterTheFirst() {
    start(true);
    cutOff(other(), LEASE.multipliedBy(2));

    switchOver(ofMillis(100));

    nothingHasStopped();
  }

  @Test
  void withoutPeersALongOneIsARestore() {
    start(false);

    switchOver(LEASE);

    assertThat(untilElection()).isBetween(ofMillis(10_800), ofSeconds(12));
  }

  @Test
  void theWaitForAMissingNodeIsPartOfTheHold() {
    start(false);
    cutOff(other(), LIMIT);

    switchOver(ofMillis(100));

    assertThat(untilElection()).isBetween(ofMillis(10_800), ofSeconds(12));
  }

  @Test
  void theWaitForANodeThatComesLateAndKnowsOfALossIsPartOfTheHold() {
    start(false);
    SimulatedNode late = other();
    known().stream().filter(node -> node != late).forEach(node -> cutOff(node, ofMillis(700)));
    SimulatedStore.Backup replica = cluster.store().replicate();
    cluster.runFor(ofMillis(600));
    cutOff(late, ofSeconds(3));

    cluster.promote(replica);

    assertThat(untilElection()).isBetween(ofMillis(10_800), ofSeconds(12));
  }

  @Test
  void theLeaseOfAMissingNodeIsNotWaitedForTwice() {
    start(false);
    cluster.administrator().attempt(new SetProperties(new TreeMap<>(Map.of("max-lease", "4s"))));
    cluster.runFor(ofSeconds(2));
    SimulatedNode lost = other();
    lost.kill();

    switchOver(ofMillis(100));
    cluster.runFor(LEASE.plusSeconds(2));

    assertThat(cluster.stored(DocumentKey.lease(lost.name())).as(LeaseDocument.class).state())
        .isEqualTo(LeaseDocument.State.REVOKED);
  }

  @Test
  void aNodeThatTheNewPrimaryHasNeverHeardOfRunsNothingBesideTheOthers() {
    start(false);
    known().forEach(node -> cutOff(node, ofSeconds(8)));
    cluster.runFor(ofMillis(100));
    SimulatedStore.Backup replica = cluster.store().replicate();
    stranger().start();
    cluster.runFor(ofMillis(7_800));
    assertThat(dc()).isEqualTo(stranger());
    assertThat(starts).isPositive();
    cutOff(stranger(), LIMIT);

    cluster.promote(replica);

    servesWithin(60);
  }

  @Test
  void aNodeThatIsUnknownToTheNewPrimaryAndHasFoundNoDcRunsNothingBesideTheOthers() {
    start(false);
    known().forEach(SimulatedNode::leave);
    cluster.runFor(ofSeconds(3));
    SimulatedStore.Backup replica = cluster.store().replicate();
    stranger().start();
    cluster.runFor(ofSeconds(3));
    cutOff(stranger(), LIMIT);

    cluster.promote(replica);

    servesWithin(60);
  }

  @Test
  void aNodeWhoseCompanionReportsItsDeathToTheNewPrimaryHasNotVouched() {
    start(
        SimulationOptions.small(new SeededRandom(1)).with(3, SimulatedResources.plain(4)),
        1,
        false,
        true);
    SimulatedNode busy = other();
    cutOff(dc(), ofMillis(1_600));
    SimulatedStore.Backup replica = cluster.store().replicate();
    cluster.runFor(ofMillis(1_400));

    cluster.promote(replica);
    busy.kill();

    untilElection();
    servesWithin(30);
  }

  /** What happens on the old primary while the replica lags. */
  private enum Story {
    NOTHING((test, node) -> {}),
    NODE_DIES((test, node) -> node.kill()),
    NODE_LEAVES((test, node) -> node.leave()),
    NODE_RESTARTS((test, node) -> {
      node.kill();
      node.start();
    }),
    SERVICES_ARE_MOVED((test, node) -> test.cluster.administrator().standby(node.name(), true)),
    STRANGER_JOINS((test, node) -> test.stranger().start()),
    STRANGER_JOINS_AND_NODE_LEAVES((test, node) -> {
      test.stranger().start();
      test.cluster.queue().after(ofMillis(100).toNanos(), node::leave);
    }),
    STRANGER_JOINS_AND_NODE_DIES((test, node) -> {
      test.stranger().start();
      test.cluster.queue().after(ofMillis(100).toNanos(), node::kill);
    });

    @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
    private final BiConsumer<PromotionHistoriesTest, SimulatedNode> begin;

    Story(BiConsumer<PromotionHistoriesTest, SimulatedNode> begin) {
      this.begin = begin;
    }
  }

  @Test
  void noLossLetsAnythingRunTwice() {
    Set<String> outcomes = new TreeSet<>();
    Seeds seeds = Seeds.of(20, 250);
    for (long seed : seeds.stream().toArray()) {
      try {
        outcomes.add(explore(seed));
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError(
            "replay with -Dpacekeeper.seed=%s: %s\n%s"
                .formatted(seed, e, String.join("\n", cluster.history().tail())),
            e);
      }
    }
    if (seeds.count() >= 200) {
      assertThat(outcomes).contains("clean resumed", "lossy resumed", "lossy marked");
    }
  }

  private String explore(long seed) {
    SeededRandom random = new SeededRandom(seed);
    SimulationOptions options =
        SimulationOptions.small(random).with(2 + random.below(3), SimulatedResources.plain(4));
    start(options, seed, random.chance(0.4), random.chance(0.5));
    cluster.runFor(ofMillis(random.between(0, 1_000)));
    Duration lag = ofMillis(random.pick(List.of(30, 300, 1_000, 1_000, 5_000)));

    // Nodes that hear nothing can vouch although commits are lost.
    double deaf = random.pick(List.of(0.0, 0.6, 1.0, 1.0));
    SimulatedNode victim = random.chance(0.5) ? dc() : random.pick(known());
    known().stream().filter(node -> random.chance(deaf)).forEach(node -> deafen(node, lag));
    states.clear();
    states.add(cluster.store().replicate());
    cluster.store().observe(entry -> states.add(cluster.store().replicate()));
    random.pick(List.of(Story.values())).begin.accept(this, victim);
    cluster.runFor(lag);

    SimulatedStore.Backup replica = random.chance(0.5) ? states.get(0) : random.pick(states);
    boolean lossy = replica.number() < Iterables.getLast(states).number();
    for (SimulatedNode node : cluster.nodes()) {
      if (node.process() != null && random.chance(node == stranger() ? 0.7 : 0.15)) {
        cutOff(node, ofMillis(random.between(0, 8_000)));
      }
    }
    cluster.promote(replica);
    if (random.chance(0.2)) {
      cluster.runFor(ofMillis(random.between(0, 50)));
      random.pick(known()).kill();
    }
    cluster.runFor(ofSeconds(1));
    boolean resumed =
        marks == 0 && cluster.stored(DocumentKey.lease(term().node())).modified() > 1L << 32;
    cluster.runFor(ofSeconds(9));
    servesWithin(90);
    return (lossy ? "lossy " : "clean ") + (resumed ? "resumed" : "marked");
  }
}
