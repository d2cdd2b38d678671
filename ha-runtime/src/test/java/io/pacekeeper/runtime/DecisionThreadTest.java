package io.pacekeeper.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.ShardPlacement;
import io.pacekeeper.core.constraint.ConstraintGraph;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.scheduler.Transition;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

class DecisionThreadTest {
  private static final Cib CIB =
      new Cib(
          ClusterOptions.DEFAULTS,
          new TreeMap<>(),
          new TreeMap<>(),
          new TreeMap<>(),
          new TreeMap<>(),
          Set.of(),
          ShardPlacement.NONE,
          ConstraintGraph.of(new TreeMap<>()),
          List.of(),
          /* replicaScores= */ List.of());
  private static final Transition NOTHING = new Transition(List.of(), new TreeMap<>(), null);
  private static final Effect.Decide PLAN = new Effect.Decide(CIB, Instant.EPOCH, true);
  private static final Effect.Decide REAL = new Effect.Decide(CIB, Instant.MAX, false);

  private final BlockingQueue<Input> mailbox = new LinkedBlockingQueue<>();

  private Input answer() throws InterruptedException {
    return mailbox.poll(30, TimeUnit.SECONDS);
  }

  @Test
  void neitherTheCallerNorARealDecisionWaitsForAPlan() throws Exception {
    CompletableFuture<Transition> planning = new CompletableFuture<>();
    try (DecisionThread thread =
        new DecisionThread(
            "shop", (cib, now) -> now.equals(PLAN.now()) ? planning.join() : NOTHING)) {
      thread.decide(PLAN, mailbox::add);
      thread.decide(REAL, mailbox::add);
      assertThat(answer()).isEqualTo(new Input.Decided(REAL, NOTHING, null));

      planning.complete(NOTHING);
      assertThat(answer()).isEqualTo(new Input.Decided(PLAN, NOTHING, null));
    }
  }

  @Test
  void aPlanWhoseThreadIsMissingOrDiesIsAnsweredWithAFailure() throws Exception {
    OutOfMemoryError thrown = new OutOfMemoryError("planted by a test");
    BiFunction<Cib, Instant, Transition> broken =
        (cib, now) -> {
          throw thrown;
        };
    try (DecisionThread thread = new DecisionThread("shop", broken)) {
      try (var shortage = new ThreadShortage(DecisionThread.class)) {
        thread.decide(PLAN, mailbox::add);
        assertThat(((Input.Decided) answer()).failure()).hasMessageContaining("native thread");
      }

      thread.decide(PLAN, mailbox::add);
      assertThat(answer()).isEqualTo(new Input.Decided(PLAN, null, thrown));
    }
  }

  @Test
  void anAnswerForWhichThereWasNoMemoryIsSentAgain() throws Exception {
    AtomicBoolean full = new AtomicBoolean(true);
    try (DecisionThread thread = new DecisionThread("shop", (cib, now) -> NOTHING)) {
      thread.decide(
          REAL,
          answer -> {
            if (full.getAndSet(false)) {
              throw new OutOfMemoryError("planted by a test");
            }
            mailbox.add(answer);
          });

      assertThat(answer()).isEqualTo(new Input.Decided(REAL, NOTHING, null));
    }
  }
}
