package io.pacekeeper.pacemaker.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.core.policy.model.PolicyInput;
import io.pacekeeper.pacemaker.CibReader;
import io.pacekeeper.pacemaker.CibWriter;
import io.pacekeeper.pacemaker.InvalidCibException;
import io.pacekeeper.pacemaker.conformance.Comparison;
import io.pacekeeper.pacemaker.conformance.Comparison.Aspect;
import io.pacekeeper.pacemaker.conformance.Oracles;
import io.pacekeeper.programs.CrmSimulate;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Our decisions about clusters that were made up are Pacemaker's. {@code -Dfuzz.first} and {@code
 * -Dfuzz.count} say which seeds are tried; what differs is told with its seed and made small.
 */
class FuzzTest {
  private static final boolean THOROUGH = Boolean.getBoolean("pacekeeper.thorough");
  private static final long FIRST = Long.getLong("fuzz.first", 0);
  private static final long COUNT = Long.getLong("fuzz.count", THOROUGH ? 600 : 30);
  private static final long MUTANTS = Long.getLong("fuzz.count", THOROUGH ? 200 : 15);
  private static final Duration MAX_DURATION =
      Duration.ofSeconds(Long.getLong("fuzz.seconds", COUNT > 600 ? 36_000 : 100));

  @TempDir private Path folder;

  @Test
  void madeUpClustersAreDecidedAsPacemakerDecidesThem() {
    tryAll(RandomCib::of, COUNT);
  }

  @Test
  void madeUpClustersAreWrittenAsTheyWereRead() throws Exception {
    for (long seed = 0; seed < 200; seed++) {
      PolicyInput input = read(RandomCib.of(seed));

      assertThat(read(new CibWriter().write(input))).as("seed %d", seed).isEqualTo(input);
    }
  }

  @Test
  void recordedClustersThatWereChangedAreDecidedAsPacemakerDecidesThem() {
    Path recorded = Oracles.clusters();
    assumeTrue(Files.isDirectory(recorded), () -> "no recorded clusters in " + recorded);
    tryAll(new Mutants(recorded)::of, MUTANTS);
  }

  @Test
  void recordedClustersThatWereChangedAreWrittenAsTheyWereRead() throws Exception {
    Path recorded = Oracles.clusters();
    assumeTrue(Files.isDirectory(recorded), () -> "no recorded clusters in " + recorded);
    Mutants mutants = new Mutants(recorded);
    for (long seed = FIRST; seed < FIRST + MUTANTS; seed++) {
      PolicyInput input;
      try {
        input = read(mutants.of(seed));
      } catch (InvalidCibException e) {
        continue;
      }
      assertThat(read(new CibWriter().write(input)).equals(input)).as("seed %d", seed).isTrue();
    }
  }

  private static PolicyInput read(String cib) throws Exception {
    return new CibReader().read(new ByteArrayInputStream(cib.getBytes(StandardCharsets.UTF_8)));
  }

  private void tryAll(LongFunction<String> maker, long count) {
    assumeTrue(CrmSimulate.installed(), CrmSimulate::absence);
    Fuzz fuzz = new Fuzz(folder, true);
    long end = System.nanoTime() + MAX_DURATION.toNanos();
    for (long seed = FIRST; seed < FIRST + count && System.nanoTime() < end; seed++) {
      String cib = maker.apply(seed);
      Comparison comparison = fuzz.compare(cib);
      Aspect differs = comparison == null ? null : fuzz.count(comparison);
      if (differs != null) {
        String small = fuzz.shrink(cib, differs);
        throw new AssertionError("seed " + seed + ": " + differs + " differs in\n" + small);
      }
    }
    assertThat(fuzz.compared()).isPositive();
  }
}
