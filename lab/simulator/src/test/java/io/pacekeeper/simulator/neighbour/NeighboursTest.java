package io.pacekeeper.simulator.neighbour;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Throwables;
import io.pacekeeper.simulator.seed.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Wide histories under the three rules. A replay prints its history. */
class NeighboursTest {
  private static final Seeds SEEDS = Seeds.startingAt(9, 3, 20);

  @Test
  void whatHappensToOneResourceCostsTheOthersNothing() {
    List<String> failures = new ArrayList<>();
    Map<Exemption, Integer> exceptions = new TreeMap<>();
    for (long seed : SEEDS.stream().toArray()) {
      WideHistory history = new WideHistory(seed);
      if (SEEDS.isReplay()) {
        history.cluster.history().listen(System.out::println);
      }
      try {
        history.live();
      } catch (RuntimeException | AssertionError e) {
        history.verdicts.fail(e.getClass(), Throwables.getStackTraceAsString(e));
      }
      history.verdicts.used.forEach(one -> exceptions.merge(one, 1, Integer::sum));
      if (!history.verdicts.violations.isEmpty()) {
        failures.add(
            "%s%n%s%nreplay: mvn -q test -pl lab/simulator -am -Dtest=NeighboursTest -Dsurefire.failIfNoSpecifiedTests=false -Dpacekeeper.seed=%s"
                .formatted(history.verdicts.violations, String.join("\n", history.story), seed));
      }
    }
    System.out.println("histories that needed an exception: " + exceptions);
    assertThat(failures).withFailMessage(() -> String.join("\n\n", failures)).isEmpty();
  }
}
