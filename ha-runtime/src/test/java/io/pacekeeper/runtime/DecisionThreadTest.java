package io.pacekeeper.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.scheduler.Transition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

class DecisionThreadTest {
  private static final Cib CIB = new Cib(ClusterOptions.DEFAULTS, new TreeMap<>(), new TreeMap<>());
  private static final Transition NOTHING = new Transition(List.of(), new TreeMap<>(), null);

  private static DecisionThread thread(
      BiFunction<Cib, Instant, Transition> scheduler, Duration longest) {
    return new DecisionThread("shop", scheduler, longest, () -> {});
  }

  @Test
  void aDecisionIsReturned() {
    try (DecisionThread thread = thread((cib, now) -> NOTHING, Duration.ofSeconds(30))) {
      assertThat(thread.apply(CIB, Instant.EPOCH)).isSameAs(NOTHING);
      assertThat(thread.apply(CIB, Instant.EPOCH)).isSameAs(NOTHING);
    }
  }

  @Test
  void aPlanWhoseThreadIsMissingOrDiesIsMadeAtTheNextAttempt() {
    AtomicBoolean dies = new AtomicBoolean(true);
    BiFunction<Cib, Instant, Transition> scheduler =
        (cib, now) -> {
          if (dies.getAndSet(false)) {
            throw new OutOfMemoryError("planted by a test");
          }
          return NOTHING;
        };
    try (DecisionThread thread = thread(scheduler, Duration.ofSeconds(30))) {
      try (var shortage = new ThreadShortage(DecisionThread.class)) {
        assertThatThrownBy(() -> thread.poll(CIB, Instant.EPOCH))
            .isInstanceOf(IllegalStateException.class);
      }

      await()
          .ignoreExceptionsInstanceOf(IllegalStateException.class)
          .until(() -> thread.poll(CIB, Instant.EPOCH) != null);
    }
  }

  @Test
  void theControllerWaitsOnlyForAWhile() {
    CompletableFuture<Transition> thinking = new CompletableFuture<>();
    try (DecisionThread thread = thread((cib, now) -> thinking.join(), Duration.ofMillis(50))) {
      assertThatThrownBy(() -> thread.apply(CIB, Instant.EPOCH))
          .hasMessageStartingWith(
              "the decision takes longer than 50ms, as long as the lease allows");
      assertThatThrownBy(() -> thread.apply(CIB, Instant.EPOCH))
          .hasMessage("an earlier decision still takes its time");

      thinking.complete(NOTHING);

      await()
          .ignoreExceptions()
          .untilAsserted(() -> assertThat(thread.apply(CIB, Instant.EPOCH)).isSameAs(NOTHING));
    }
  }

  @Test
  void whatIsThrownReachesTheController() {
    StackOverflowError thrown = new StackOverflowError();
    BiFunction<Cib, Instant, Transition> broken =
        (cib, now) -> {
          throw thrown;
        };
    try (DecisionThread thread = thread(broken, Duration.ofSeconds(30))) {
      assertThatThrownBy(() -> thread.apply(CIB, Instant.EPOCH)).isSameAs(thrown);
    }
  }

  @Test
  void aLateDecisionIsAnnouncedAndUsedUnlessTheClusterHasChanged() {
    Semaphore mayDecide = new Semaphore(0);
    AtomicBoolean ready = new AtomicBoolean();
    BiFunction<Cib, Instant, Transition> slow =
        (cib, now) -> {
          mayDecide.acquireUninterruptibly();
          return NOTHING;
        };
    try (DecisionThread thread =
        new DecisionThread("shop", slow, Duration.ofMillis(20), () -> ready.set(true))) {
      assertThatThrownBy(() -> thread.apply(CIB, Instant.EPOCH)).hasMessageContaining("longer");
      mayDecide.release();
      await().untilTrue(ready);
      assertThat(thread.apply(CIB, Instant.EPOCH.plusSeconds(1))).isSameAs(NOTHING);
      Cib changed = CIB.withOptions(CIB.options().withMaintenanceMode(true));
      assertThatThrownBy(() -> thread.apply(changed, Instant.EPOCH)).hasMessageContaining("longer");
      mayDecide.release();
    }
  }
}
