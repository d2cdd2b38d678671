package io.pacekeeper.simulator.life;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.simulator.life.RandomLife.Kind;
import io.pacekeeper.simulator.seed.Seeds;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random lives of a cluster that nobody repairs. {@code -Dpacekeeper.events=GROW,CRASH} chooses
 * what happens in them. A replay prints its history.
 *
 * <p>A life is one history of a cluster with every setting at its default. Nodes come, go, crash
 * and stop at breakpoints, with fixed or new names. Releases are rolled out, rolled back and
 * abandoned. A database or the store is down for seconds or hours, monitors fail or hang on one
 * node or on all, and administrators change things. The lives leave out histories in which the
 * cluster cannot tell whether a node is gone for good.
 *
 * <p>Whenever the cluster is left alone, the checks of {@code Judge} must pass within two minutes,
 * or within seven if a node is broken and the others still have bans. {@code Patience} adds the
 * time for which the role of a primary may wait. Each life also checks the simulator's invariants,
 * and every tenth checks that equal inputs give equal decisions. A life that fails prints its seed,
 * its story and the command that replays it. The mutants whose names begin with {@code lives-} are
 * faults that the lives must find.
 */
@Tag("slow")
class LivesTest {
  private static final @Nullable String EVENTS = System.getProperty("pacekeeper.events");
  private static final Seeds SEEDS = Seeds.of(5, 200);
  private static final int SHOWN = 5;

  @Test
  void whatCanRunRunsAndTheStatusTellsTheTruth() {
    live(SEEDS, false);
  }

  @Test
  void withCheckpointsWhatCanRunRunsTheStatusTellsTheTruthAndNoCheckpointIsLost() {
    live(SEEDS.oneIn(5), true);
  }

  private static void live(Seeds seeds, boolean checkpoints) {
    List<String> failures =
        seeds.stream()
            .parallel()
            .mapToObj(seed -> failure(seed, checkpoints))
            .filter(Objects::nonNull)
            .toList();

    assertThat(failures.size())
        .withFailMessage(
            "%s lives failed%n%s",
            failures.size(), failures.stream().limit(SHOWN).collect(Collectors.joining("\n\n")))
        .isZero();
  }

  private static @Nullable String failure(long seed, boolean checkpoints) {
    Life life = new Life(seed);
    if (checkpoints) {
      life.cluster.useCheckpoints(Duration.ofSeconds(30));
    }
    if (SEEDS.isReplay()) {
      life.cluster.history().listen(System.out::println);
    }
    try {
      new RandomLife(life, seed, kinds()).live();
      return null;
    } catch (RuntimeException | AssertionError e) {
      String what =
          "seed %s, at %s s: %s%n%s%nreplay: mvn test -pl lab/simulator -am -Dtest=LivesTest -Dpacekeeper.seed=%s%s"
              .formatted(
                  seed,
                  life.now().toSeconds(),
                  e instanceof AssertionError ? e.getMessage() : e,
                  String.join("\n", life.story()),
                  seed,
                  EVENTS == null ? "" : " -Dpacekeeper.events=" + EVENTS);
      if (SEEDS.isReplay()) {
        throw new AssertionError(what + "\n" + life.status().toText(), e);
      }
      return what;
    }
  }

  private static Set<Kind> kinds() {
    return EVENTS == null
        ? EnumSet.allOf(Kind.class)
        : Stream.of(EVENTS.split(",")).map(Kind::valueOf).collect(Collectors.toSet());
  }
}
