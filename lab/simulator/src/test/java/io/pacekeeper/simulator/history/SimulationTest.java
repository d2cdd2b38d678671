package io.pacekeeper.simulator.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.simulator.Simulation;
import io.pacekeeper.simulator.seed.Seeds;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Histories at random. Among other invariants, they check that no singleton is ever active twice at
 * once. A replay leaves its history in {@code target/simulation-SEED.log}.
 */
class SimulationTest {
  @Test
  void everyHistoryKeepsTheInvariantsAndHeals() throws IOException {
    Seeds seeds = Seeds.of(8, 200);
    if (seeds.isReplay()) {
      replay(seeds.from());
      return;
    }
    AtomicReference<AssertionError> failure = new AtomicReference<>();
    long happened =
        seeds.stream().parallel().map(each -> failure.get() == null ? run(each, failure) : 0).sum();
    if (failure.get() != null) {
      throw failure.get();
    }
    assertThat(happened).isGreaterThan(seeds.count() * 100);
  }

  @Test
  @Tag("slow")
  void theSameSeedMakesTheSameHistory() {
    List<String> first = new ArrayList<>();
    List<String> second = new ArrayList<>();
    new Simulation(7).listen(first::add).run();
    new Simulation(7).listen(second::add).run();
    assertThat(second).isEqualTo(first).hasSizeGreaterThan(100);
  }

  private static long run(long seed, AtomicReference<AssertionError> failure) {
    try {
      return new Simulation(seed).run();
    } catch (AssertionError e) {
      failure.compareAndSet(null, e);
      return 0;
    }
  }

  /** Runs one history again, and leaves it in a file. */
  private static void replay(long seed) throws IOException {
    Path file = Path.of("target", "simulation-" + seed + ".log");
    try (PrintWriter writer = new PrintWriter(Files.newBufferedWriter(file))) {
      new Simulation(seed).listen(writer::println).run();
    }
  }
}
