package io.pacekeeper.simulator.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.testkit.Simulation;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Random histories with addresses that outlive their JVM. It takes the options of {@link
 * SimulationTest}.
 */
class ExternalAgentsTest {
  @Test
  void noAddressIsEverOnTwoHostsAndAllComeBack() {
    Long seed = Long.getLong("pacekeeper.seed");
    long from = Long.getLong("pacekeeper.from", 1);
    long histories =
        Long.getLong("pacekeeper.histories", Boolean.getBoolean("pacekeeper.thorough") ? 500 : 4);
    LongStream seeds =
        seed == null ? LongStream.range(from, from + histories) : LongStream.of(seed);

    assertThat(seeds.parallel().map(each -> new Simulation(each).useExternalAgents().run()))
        .allMatch(events -> events > 100);
  }
}
