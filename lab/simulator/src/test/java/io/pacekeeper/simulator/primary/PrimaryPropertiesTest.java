package io.pacekeeper.simulator.primary;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.simulator.seed.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A failing primary keeps every {@link Property}. A replay prints what the copies did.
 *
 * <p>Each seed draws a promotable service with two to four instances. Its checks fail at once,
 * hang, wait for progress or fail now and then, and the checks of its replicas may need a primary.
 * The draw also has addresses, groups, pins, two primaries and lost nodes. Up to a day after the
 * failures, the primary's node goes, or all nodes restart.
 */
class PrimaryPropertiesTest {
  private final Seeds seeds = Seeds.of(4, 60);

  @Test
  void aWorkingCopyTakesOverNoWorseCopyDoesAndASharedCauseChangesLittle() {
    List<String> failures = new ArrayList<>();
    for (long seed : seeds.stream().toArray()) {
      Draw draw = Draw.of(seed);
      Set<Property> violated =
          Incident.play(draw, seeds.isReplay() ? System.out::println : line -> {});
      if (!violated.isEmpty()) {
        failures.add(
            "violates %s: %s%nreplay: mvn test -pl lab/simulator -am -Dtest=PrimaryPropertiesTest -Dpacekeeper.seed=%s"
                .formatted(violated, draw, seed));
      }
    }
    assertThat(failures).withFailMessage(() -> String.join("\n\n", failures)).isEmpty();
  }

  @Tag("slow")
  @ParameterizedTest(name = "{1}")
  @CsvSource({
    "84, a pinned copy does not take the role back once its turn is over",
    "111, an address does not stay where no primary may be",
    "121, two last primaries whose checks need a primary need not run at the same moment",
    "145, of two failing primaries the one with less data gives way",
    "237, the status advises a move although the address avoids the other nodes",
    "469, the switchover of a group waits for the restart of its copy",
    "592, the address does not take the role back to a primary that works between its failures",
    "3513, a primary that has restarted behind does not cost the other primary its role",
    "3583, the status names a move if the address is also sick beside the best copy",
    "5140, a copy that has twice lost the role to a better one is not stable after a minute",
    "5268, a restarted primary wins a tie although another copy is ahead of both",
    "5692, an address that fails everywhere gets only one turn on each node",
    "7362, the status names a move once the address has had its turns",
    "7915, a replica that is behind the second sick primary waits for a switchover",
    "200059, the advised switchover is accepted although two primaries report INFINITY",
    "200082, the advised switchover takes the role from the failing one of two primaries",
    "200250, the failing one of two primaries does not return after the advised switchover",
    "200311, the status names a move although the best replica keeps failing too",
    "200412, an address that once failed to start on all replicas is tried again after a standby",
    "201084, a replaced primary takes over from the other one, whose promotion is older",
    "300006, the advised move is accepted although the address has had its turn there",
    "300124, the status names the next replica if a constraint rules out the first",
    "17995711600028, the status promises no promotion that constraints forbid"
  })
  void aRareDrawKeepsTheProperties(long seed, String what) {
    assertThat(Incident.play(Draw.of(seed), line -> {})).as(what).isEmpty();
  }
}
