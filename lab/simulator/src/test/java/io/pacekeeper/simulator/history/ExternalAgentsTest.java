package io.pacekeeper.simulator.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.simulator.Simulation;
import io.pacekeeper.simulator.seed.Seeds;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random histories with addresses that outlive their JVM, probes that cannot look, and nodes that
 * come back on another machine.
 */
@Tag("slow")
class ExternalAgentsTest {
  @Test
  void noAddressIsEverOnTwoHostsAndAllComeBack() {
    LongStream seeds = Seeds.of(4, 200).stream();

    assertThat(seeds.parallel().map(each -> new Simulation(each).useExternalAgents().run()))
        .allMatch(events -> events > 100);
  }
}
