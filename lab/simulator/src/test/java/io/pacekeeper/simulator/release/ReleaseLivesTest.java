package io.pacekeeper.simulator.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.simulator.seed.Seeds;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random lives in which a release changes anything that it can. A replay prints its history.
 *
 * <p>A release may change its services, their kinds and options, cluster properties, node
 * attributes, the application and its version. Only external agents and fencing devices never
 * change. Rollouts are finished, stay partial, are taken back, or lose their new nodes. Operations
 * take up to 4 s, and a node may be cut off meanwhile, unless a release sets {@code fencing} or
 * {@code no-quorum-policy}.
 *
 * <p>{@code KindJudge} judges each start and promotion. {@code MixedJudge} and {@code RestJudge}
 * allow three minutes, and also check that each instance is monitored as the definition in force
 * says. They do not count services that are unmanaged, in maintenance, or colocated with numbered
 * instances that have stayed on other nodes. Nodes are deleted first if the status says so.
 */
@Tag("slow")
class ReleaseLivesTest {
  private static final Seeds SEEDS = Seeds.of(8, 120);
  private static final int SHOWN = 5;

  @Test
  void anyReleaseCanFollowAnyOther() {
    List<String> failures =
        SEEDS.stream()
            .parallel()
            .mapToObj(ReleaseLivesTest::failure)
            .filter(Objects::nonNull)
            .toList();

    assertThat(failures.size())
        .withFailMessage(
            "%s lives failed%n%s",
            failures.size(), failures.stream().limit(SHOWN).collect(Collectors.joining("\n\n")))
        .isZero();
  }

  private static @Nullable String failure(long seed) {
    ReleaseLife life = new ReleaseLife(seed);
    if (SEEDS.isReplay()) {
      life.cluster().history().listen(System.out::println);
    }
    try {
      life.live(RandomSteps.of(seed));
      return null;
    } catch (RuntimeException | AssertionError e) {
      String what =
          "seed %s, at %s s: %s%n%s%nreplay: mvn test -pl lab/simulator -am -Dtest=ReleaseLivesTest -Dpacekeeper.seed=%s"
              .formatted(
                  seed,
                  life.now().toSeconds(),
                  e instanceof AssertionError ? e.getMessage() : e,
                  life.story(),
                  seed);
      if (SEEDS.isReplay()) {
        throw new AssertionError(what, e);
      }
      return what;
    }
  }
}
