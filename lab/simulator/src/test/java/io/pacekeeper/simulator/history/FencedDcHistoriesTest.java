package io.pacekeeper.simulator.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.simulator.chaos.Chaos;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedNode;
import io.pacekeeper.simulator.cluster.SimulatedProcess;
import io.pacekeeper.simulator.cluster.SimulatedResources;
import io.pacekeeper.simulator.cluster.SimulationOptions;
import io.pacekeeper.simulator.invariant.Happening;
import io.pacekeeper.simulator.seed.Seeds;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Clusters with devices and short sessions lose one DC after the other, or all nodes.
 *
 * <p>Without other faults, no other node may be fenced.
 */
@Tag("slow")
class FencedDcHistoriesTest {
  private static final long MILLI = 1_000_000;

  @Test
  void aDeviceIsCalledForNoOtherNodeThanTheOneThatWasStruck() {
    Seeds seeds = Seeds.of(12, 300);
    long fenced =
        seeds.stream().parallel().map(seed -> new History(seed).run(History::strikeOnlyDcs)).sum();
    assertThat(fenced).as("DCs that a candidate has fenced").isGreaterThan(seeds.count() / 2);
  }

  @Test
  void theInvariantsHoldIfAnythingElseFailsMeanwhile() {
    Seeds seeds = Seeds.of(12, 300);
    long fenced =
        seeds.stream().parallel().map(seed -> new History(seed).run(History::strikeAnything)).sum();
    assertThat(fenced).as("DCs that a candidate has fenced").isGreaterThan(seeds.count() / 4);
  }

  @Test
  void afterACommonFailureNoDeviceIsCalledForNodesThatReturnWithinALease() {
    Seeds.of(12, 300).stream()
        .parallel()
        .forEach(seed -> new History(seed).run(History::strikeAll));
  }

  private static final class History {
    private final long seed;
    private final SeededRandom random;
    private final SimulatedCluster cluster;
    private final Chaos chaos;
    private final long leaseNanos;
    private final Set<String> called = new HashSet<>();
    private final Set<String> fencedDcs = new HashSet<>();

    History(long seed) {
      this.seed = seed;
      random = new SeededRandom(seed);
      cluster = new SimulatedCluster(seed % 4 == 3 ? defaults() : options(random), random);
      chaos = new Chaos(cluster);
      leaseNanos = cluster.options().lease().length().toNanos();
      cluster.history().keep((happening, world) -> note(happening));
    }

    private static SimulationOptions defaults() {
      SimulationOptions usual =
          SimulationOptions.defaults(List.of()).with(3, SimulatedResources.plain(3));
      return withDevice(usual, usual.lease().sessionForDevices());
    }

    private static SimulationOptions options(SeededRandom random) {
      SimulationOptions drawn = SimulationOptions.draw(random);
      return withDevice(
          drawn, Duration.ofMillis(Math.max(800, drawn.lease().length().toMillis() / 4)));
    }

    private static SimulationOptions withDevice(SimulationOptions drawn, Duration session) {
      FencingDeviceDefinition delayed =
          FencingDeviceDefinition.builder("ipmi").delayMax(Duration.ofMillis(500)).build();
      return new SimulationOptions(
          drawn.nodes(),
          SimulatedResources.plain(3),
          drawn.lease(),
          drawn.maxLease(),
          session,
          drawn.servers(),
          drawn.drift(),
          drawn.resync(),
          drawn.startupDelay(),
          drawn.companion(),
          drawn.noQuorumPolicy(),
          drawn.clusterDelay(),
          drawn.fencing().devices().containsKey("ipmi")
              ? drawn.fencing()
              : FencingDefinition.of(List.of(delayed), List.of()),
          drawn.fencingOptions(),
          drawn.transition(),
          SimulationOptions.USUAL.placement());
    }

    private void note(Happening happening) {
      if (happening instanceof Happening.DeviceCalled call && call.call().action().isolates()) {
        called.add(call.call().node());
        TermDocument term = term();
        if (term != null && term.incarnation().equals(call.call().incarnation())) {
          fencedDcs.add(term.incarnation());
        }
      }
    }

    /** Returns for how many DCs a device was called. */
    long run(Consumer<History> story) {
      try {
        cluster.configure();
        cluster.startAll();
        awaitRest();
        story.accept(this);
        chaos.end();
        awaitRest();
        return fencedDcs.size();
      } catch (RuntimeException | AssertionError e) {
        String tail = String.join("\n", cluster.history().tail());
        throw new AssertionError(
            "seed %s: %s%n%s%n%s".formatted(seed, e, cluster.options(), tail), e);
      }
    }

    void strikeOnlyDcs() {
      chaos.watch();
      cluster
          .deviceBehaviour()
          .misbehave(random.pick(List.of(0.0, 0.5)), random.pick(List.of(0.0, 0.2)), 0);
      for (int i = 0; i < 3; i++) {
        called.clear();
        String struck = strikeDc();
        cluster.runFor(Duration.ofNanos(2 * leaseNanos));
        cluster.startAll();
        awaitRest();
        assertThat(called).isSubsetOf(struck);
      }
    }

    void strikeAll() {
      cluster.supervise(false);
      for (int i = 0; i < 3; i++) {
        boolean powerCut = random.chance(0.5);
        long outage = random.between(leaseNanos, 4 * leaseNanos);
        cluster.happen(new Happening.Fault("all nodes are struck"));
        for (SimulatedNode node : cluster.nodes()) {
          long away = outage + random.between(0, leaseNanos);
          if (powerCut) {
            cluster.powerOff(node.name(), "a power failure");
          } else {
            node.process().layer().breakConnection(0, 0, 0, away);
          }
          cluster.queue().after(away, node::start);
        }
        cluster.runFor(Duration.ofNanos(outage + 3 * leaseNanos));
        awaitRest();
        assertThat(called).as("nodes for which a device was called").isEmpty();
      }
    }

    void strikeAnything() {
      chaos.begin();
      for (int i = 0; i < 6; i++) {
        strikeDc();
        cluster.runFor(Duration.ofNanos(random.between(leaseNanos / 4, 2 * leaseNanos)));
        cluster.startAll();
      }
    }

    /** Returns the name of the DC. It may come back at any point of its fencing. */
    private String strikeDc() {
      TermDocument term = term();
      SimulatedNode dc = term == null ? random.pick(cluster.nodes()) : cluster.node(term.node());
      SimulatedProcess process = dc.process();
      long nanos = random.between(200 * MILLI, 3 * leaseNanos / 2);
      cluster.happen(new Happening.Fault("the DC " + dc.name() + " is struck"));
      int how = random.below(3);
      if (how == 0 || process == null) {
        cluster.powerOff(dc.name(), "a power failure");
      } else if (how == 1) {
        dc.pause(nanos, random.chance(0.5));
      } else {
        process.layer().breakConnection(0, 0, 0, nanos);
      }
      return dc.name();
    }

    private @Nullable TermDocument term() {
      Stored stored = cluster.stored(DocumentKey.TERM);
      return stored == null ? null : stored.as(TermDocument.class);
    }

    private void awaitRest() {
      Duration rest = Duration.ofSeconds(1);
      assertThat(cluster.runUntil(Duration.ofMinutes(3), () -> cluster.unrest(rest) == null))
          .as("HealedClusterRestsAndServes: %s", cluster.unrest(rest))
          .isTrue();
    }
  }
}
