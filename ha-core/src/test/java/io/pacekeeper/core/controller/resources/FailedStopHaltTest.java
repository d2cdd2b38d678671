package io.pacekeeper.core.controller.resources;

import static io.pacekeeper.core.controller.resources.LocalResourcesBench.start;
import static io.pacekeeper.core.controller.resources.LocalResourcesBench.stop;
import static io.pacekeeper.core.controller.resources.LocalResourcesBench.stopped;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.Resource;
import io.pacekeeper.core.controller.Effect;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The stop of books fails beside that of index. The stop budget is 5 s. */
class FailedStopHaltTest {
  private static final long STOP_OF_BOOKS = 4;
  private static final long STOP_OF_INDEX = 5;
  private static final String WHY = "the stop of books failed: closed";
  private static final Effect HALT = new Effect.Halt(WHY, "books");

  private final LocalResourcesBench bench = new LocalResourcesBench();

  @BeforeEach
  void startThree() {
    bench.isStarted(1, "books", 1);
    bench.isStarted(2, "index", 2);
    bench.isStarted(3, "web", 3);
  }

  private void stopBoth(Duration timeoutOfIndex) {
    bench.define(
        Resource.whileRunning("index", () -> {}).stopTimeout(timeoutOfIndex).build().definition());
    bench.order(4, stop(4, "books"), stop(4, "index"));
  }

  private void failBesideIndex(Duration timeoutOfIndex) {
    stopBoth(timeoutOfIndex);
    bench.returned(STOP_OF_BOOKS, "closed");
  }

  @Test
  void withoutAnotherStopTheJvmIsHaltedAtOnce() {
    bench.order(4, stop(4, "books"));

    assertThat(bench.returned(STOP_OF_BOOKS, "closed")).endsWith(HALT);
  }

  @Test
  void theCauseIsToldAtOnceAndTheHaltFollowsTheOtherStop() {
    stopBoth(Duration.ofSeconds(20));

    assertThat(bench.returned(STOP_OF_BOOKS, "closed"))
        .contains(new Effect.Publish(new ClusterEvent.Halting("n1", WHY)))
        .doesNotContain(HALT);
    assertThat(bench.pass(3_000)).isEmpty();
    assertThat(bench.returned(STOP_OF_INDEX)).containsExactly(stopped("index", 3_000), HALT);
    assertThat(bench.pass(10_000)).isEmpty();
  }

  @Test
  void theHaltWaitsAtMostForTheStopBudget() {
    failBesideIndex(Duration.ofSeconds(20));

    assertThat(bench.wakesInMillis()).isEqualTo(5_000);
    assertThat(bench.pass(4_999)).isEmpty();
    assertThat(bench.pass(1)).containsExactly(HALT);
  }

  @Test
  void aSecondStopThatFailsEndsTheWaitAndTheFirstStaysTheCause() {
    failBesideIndex(Duration.ofSeconds(2));

    assertThat(bench.pass(2_000)).filteredOn(Effect.Halt.class::isInstance).containsExactly(HALT);
  }

  @Test
  void meanwhileNoStartAndNoFurtherStopBegins() {
    failBesideIndex(Duration.ofSeconds(20));

    assertThat(bench.order(5, start(5, "mail"), stop(5, "web"))).isEmpty();
    assertThat(bench.stopAll("the lease ends")).isEmpty();
    assertThat(bench.returned(STOP_OF_INDEX)).containsExactly(stopped("index", 0), HALT);
  }

  @Test
  void aCleanupDoesNotHideTheComingHalt() {
    failBesideIndex(Duration.ofSeconds(20));

    assertThat(bench.services.manualOperations().cleanup("books", true).done()).isFalse();
    assertThat(bench.state("books").haltsItsNode()).isTrue();
  }

  @Test
  void aStopThatHasCalledExitIsNotWaitedFor() {
    failBesideIndex(Duration.ofSeconds(20));

    bench.services.exits(STOP_OF_INDEX);

    assertThat(bench.pass(1)).containsExactly(HALT);
  }
}
