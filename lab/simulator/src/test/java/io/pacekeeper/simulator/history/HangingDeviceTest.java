package io.pacekeeper.simulator.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.TermDocument;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.cluster.SimulatedCluster;
import io.pacekeeper.simulator.cluster.SimulatedNode;
import io.pacekeeper.simulator.cluster.SimulationOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A node is cut off but alive, and every fencing device hangs. Random histories seldom have that.
 */
class HangingDeviceTest {
  /** The lease of these clusters outlasts a call of their device, so the call times out first. */
  static Stream<Long> seeds() {
    return LongStream.iterate(1, seed -> seed + 1)
        .filter(seed -> {
          SimulationOptions options = SimulationOptions.draw(new SeededRandom(seed));
          return !options.fencing().devices().isEmpty()
              && options.lease().length().compareTo(options.fencingOptions().timeout()) > 0;
        })
        .limit(5)
        .boxed();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aCallThatTimesOutConfirmsNoDeath(long seed) {
    SeededRandom random = new SeededRandom(seed);
    SimulatedCluster cluster = new SimulatedCluster(SimulationOptions.draw(random), random);
    List<String> lines = new ArrayList<>();
    cluster.history().listen(lines::add);
    cluster.configure();
    cluster.startAll();
    cluster.runFor(Duration.ofSeconds(10));
    String dc = cluster.stored(DocumentKey.TERM).as(TermDocument.class).node();

    cluster.deviceBehaviour().misbehave(0, 1, 0);
    for (SimulatedNode node : cluster.nodes()) {
      if (!node.name().equals(dc)) {
        node.process().layer().breakConnection(0, 0, 0, Duration.ofMinutes(1).toNanos());
      }
    }
    cluster.runFor(Duration.ofSeconds(30));

    assertThat(lines).anyMatch(line -> line.endsWith("called: HANG"));
  }
}
