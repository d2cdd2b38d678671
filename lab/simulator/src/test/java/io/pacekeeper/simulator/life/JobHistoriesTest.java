package io.pacekeeper.simulator.life;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.simulator.seed.Seeds;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs real jobs, which take from milliseconds to hours, through rollouts, pauses, crashes and
 * broken nodes. Administrators run and drop open due times. Each due time must be completed once,
 * or be in the ledger.
 */
@Tag("slow")
class JobHistoriesTest {
  private static final Seeds SEEDS = Seeds.of(1, 6);

  @Test
  void eachDueTimeIsCompletedOnceOrSkippedOrOpen() {
    Map<String, Integer> fates = new TreeMap<>();
    for (long seed : SEEDS.stream().toArray()) {
      try (JobHistory history = new JobHistory(seed)) {
        history.live().forEach(fate -> fates.merge(fate, 1, Integer::sum));
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError(
            "replay: mvn test -Pthorough -pl lab/simulator -am -Dtest=JobHistoriesTest -Dpacekeeper.seed="
                + seed
                + "\n"
                + e,
            e);
      }
    }
    System.out.println("due times: " + fates);
    assertThat(fates).containsKey("completed");
  }
}
