package io.pacekeeper.simulator.costs;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.simulator.costs.tally.Cost;
import io.pacekeeper.simulator.costs.tally.Costs;
import io.pacekeeper.simulator.costs.tally.Family;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CacheTest {
  @TempDir Path folder;

  @Test
  void aFingerprintChangesWithEachSourceAndWithTheLibraries() throws IOException {
    Path source =
        Files.writeString(
            Files.createDirectory(folder.resolve("src")).resolve("A.java"), "class A {}");
    String first = fingerprint("a.jar");

    assertThat(fingerprint("a.jar")).isEqualTo(first);
    assertThat(fingerprint("b.jar")).isNotEqualTo(first);
    Files.writeString(source, "class B {}");
    assertThat(fingerprint("a.jar")).isNotEqualTo(first);
  }

  @Test
  void aSeedWithAResultIsNotPlayedAgain() throws Exception {
    Path results = Files.writeString(folder.resolve("costs"), "2 halts=1 idle.a=31\n1 nothing\n");

    Map<Long, Costs> costs = new Build("old", "no classes", results).costs(List.of(1L, 2L));

    assertThat(costs.get(1L).amounts()).isEmpty();
    assertThat(costs.get(2L).of(new Cost(Family.IDLE, "a"))).isEqualTo(31);
  }

  private String fingerprint(String libraries) throws IOException {
    return Sources.read(folder, List.of("src")).fingerprint(libraries);
  }
}
