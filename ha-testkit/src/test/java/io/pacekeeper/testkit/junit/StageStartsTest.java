package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.annotation.Demote;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Promotable;
import io.pacekeeper.api.annotation.Promote;
import io.pacekeeper.api.annotation.Shards;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

/** A start or promotion that returns a stage lasts until that stage completes. */
@Isolated
// The node calls the annotated methods of the local classes.
@SuppressWarnings({"UnusedMethod", "UnusedVariable", "EffectivelyPrivate"})
class StageStartsTest {
  @AutoClose private final StageCluster nodes = new StageCluster();
  @AutoClose private final Warnings warnings = new Warnings();
  private final List<CompletableFuture<?>> stages = new CopyOnWriteArrayList<>();
  private final List<StopCall> stops = new CopyOnWriteArrayList<>();
  private volatile boolean databaseIsUp;

  /** A call of a stop or demotion, with the seconds since its start or promotion began. */
  private record StopCall(long after, long timeLeft, boolean valid) {}

  /** A library whose connection comes late, and is closed only by a call after that. */
  public class Library {
    volatile StageCluster.@Nullable Copy connection;
    volatile @Nullable Activation granted;
    volatile long beganNanos;

    CompletableFuture<Boolean> begin(Activation activation) {
      granted = activation;
      beganNanos = activation.timer().nanoTime();
      CompletableFuture<Boolean> stage = new CompletableFuture<>();
      stages.add(stage);
      return stage;
    }

    /** The first attempt in the cluster takes this long, and later ones take no time. */
    CompletionStage<?> connectIn(int seconds, Activation activation) {
      CompletableFuture<Boolean> stage = begin(activation);
      var _ =
          activation
              .timer()
              .schedule(ofSeconds(nodes.attempt() ? seconds : 0), () -> connect(stage));
      return stage;
    }

    void connect(CompletableFuture<Boolean> stage) {
      connection = nodes.open();
      stage.complete(true);
    }

    /** Tries every 3 s until the database is up, or the client is closed. */
    void retry(Activation activation, CompletableFuture<Boolean> stage, BooleanSupplier closed) {
      if (closed.getAsBoolean()) {
        stage.completeExceptionally(new IllegalStateException("the client is closed"));
      } else if (databaseIsUp) {
        connect(stage);
      } else {
        var _ = activation.timer().schedule(ofSeconds(3), () -> retry(activation, stage, closed));
      }
    }

    void disconnect() {
      Activation own = granted;
      if (own != null) {
        stops.add(
            new StopCall(
                Duration.ofNanos(own.timer().nanoTime() - beganNanos).toSeconds(),
                own.stopTimeLeft().orElseThrow().plusMillis(500).toSeconds(),
                own.isValid()));
      }
      StageCluster.Copy open = connection;
      if (open != null) {
        open.close();
      }
    }
  }

  @HaResource("feed")
  public class Slow extends Library {
    private final int seconds;

    Slow(int seconds) {
      this.seconds = seconds;
    }

    @Start
    public CompletionStage<?> start(Activation activation) {
      return connectIn(seconds, activation);
    }

    @Stop
    public void stop() {
      disconnect();
    }
  }

  @HaResource("feed")
  @Promotable
  public class SlowPrimary extends Library {
    private final int seconds;

    SlowPrimary(int seconds) {
      this.seconds = seconds;
    }

    @Start
    public void start() {}

    @Stop
    public void stop() {}

    @Promote
    public CompletionStage<?> promote(Activation activation) {
      return connectIn(seconds, activation);
    }

    @Demote
    public void demote() {
      disconnect();
    }
  }

  /** Its start may take five minutes, and the first one takes two. */
  public class Patient extends Slow {
    Patient() {
      super(120);
    }

    @Override
    @Start(timeout = "5min")
    public CompletionStage<?> start(Activation activation) {
      return super.start(activation);
    }
  }

  /** A client that retries until its stop closes it. */
  @HaResource("feed")
  public class Retrying extends Library {
    volatile AtomicBoolean closed = new AtomicBoolean();

    @Start
    public CompletionStage<?> start(Activation activation) {
      nodes.attempt();
      closed = new AtomicBoolean();
      CompletableFuture<Boolean> stage = begin(activation);
      retry(activation, stage, closed::get);
      return stage;
    }

    @Stop
    public void stop(Activation activation) throws Exception {
      closed.set(true);
      disconnect();
    }
  }

  public class Deaf extends Retrying {
    @Override
    public void stop(Activation activation) {
      disconnect();
    }
  }

  /** Its retries end when the subscription is cancelled. */
  @HaResource("feed")
  public class Reactive extends Library {
    private final boolean stopCancels;
    private volatile CompletableFuture<?> connecting = CompletableFuture.completedFuture(true);

    Reactive(boolean stopCancels) {
      this.stopCancels = stopCancels;
    }

    @Start
    public CompletionStage<?> start(Activation activation) {
      nodes.attempt();
      CompletableFuture<Boolean> attempt = begin(activation);
      retry(activation, attempt, attempt::isCancelled);
      connecting = Mono.fromFuture(attempt).toFuture();
      return connecting;
    }

    @Stop
    public void stop() {
      if (stopCancels) {
        connecting.cancel(true);
      }
      disconnect();
    }
  }

  private String start(Supplier<Object> service) {
    return nodes.start(node -> node.resource(service.get()));
  }

  private void databaseIsDownForFiveMinutes() {
    nodes.pass(300);
    databaseIsUp = true;
    nodes.pass(120);
  }

  private void assertRunsOnceAfter(int halts) {
    assertThat(nodes.mostCopies()).as("copies at the same time").isEqualTo(1);
    assertThat(nodes.copies()).as("copies in the end").isEqualTo(1);
    assertThat(nodes.halts).hasSize(halts);
  }

  @Test
  void aServiceIsActiveOnlyWhenTheStageOfItsStartHasCompleted() {
    String first = start(() -> new Slow(15));

    nodes.pass(14);
    assertThat(nodes.cluster.activeOn("feed")).isEmpty();
    nodes.pass(2);

    assertThat(nodes.cluster.activeOn("feed")).containsExactly(first);
    assertThat(stops).isEmpty();
  }

  @Test
  void aStartFailsWithTheExceptionOfItsStage() {
    start(() ->
        new Slow(15) {
          @Override
          public CompletionStage<?> start(Activation activation) {
            return super.start(activation).thenApply(same -> same);
          }
        });

    stages.get(0).completeExceptionally(new IllegalStateException("no route"));
    nodes.pass(1);

    assertThat(nodes.cluster.node("node1").status().failures())
        .singleElement()
        .satisfies(one -> assertThat(one.reason()).startsWith("java.lang.IllegalStateException"));
  }

  @Test
  void aStartThatCompletesSoonAfterItsTimeoutIsStoppedOnceAndAfterThat() {
    start(() -> new Slow(25));

    nodes.pass(120);

    assertRunsOnceAfter(0);
    assertThat(stops).containsExactly(new StopCall(25, 20, false));
    assertThat(warnings.containing("is called early")).isEmpty();
  }

  @Test
  void aStartThatTakesLongerIsStoppedEarlyAndAgainAfterItsStage() {
    start(() -> new Slow(35));

    nodes.pass(120);

    assertRunsOnceAfter(0);
    assertThat(stops).containsExactly(new StopCall(30, 10, false), new StopCall(35, 20, false));
    assertThat(stages).noneMatch(CompletableFuture::isCancelled);
    assertThat(warnings.containing("the stop took")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {25, 35})
  void aSlowPromotionLeavesOnePrimary(int seconds) {
    start(() -> new SlowPrimary(seconds));

    nodes.pass(240);

    assertRunsOnceAfter(0);
    assertThat(stops.stream().map(StopCall::after))
        .isEqualTo(seconds == 25 ? List.of(25L) : List.of(30L, 35L));
  }

  @Test
  void aStartThatOutlastsTheTimeForAStopHaltsItsJvmAndNamesItsMethod() {
    start(() -> new Slow(60));

    nodes.pass(120);

    assertRunsOnceAfter(1);
    assertThat(nodes.halts.get(0))
        .endsWith("the start of feed is at the stage of " + Slow.class.getName() + ".start");
  }

  @Test
  void theEarlyStopEndsTheRetriesOfAClient() {
    start(Retrying::new);

    databaseIsDownForFiveMinutes();

    assertRunsOnceAfter(0);
  }

  @Test
  void theEarlyStopComesAtOnceWhenTheLeaseIsEnding() {
    start(Retrying::new);
    nodes.pass(2);

    nodes.outage(190);
    databaseIsDownForFiveMinutes();

    assertRunsOnceAfter(0);
    assertThat(stops.get(0).timeLeft()).as("the stop budget").isBetween(4L, 5L);
  }

  @Test
  void aLeaseThatBeginsToEndCutsTheWaitForTheStageShort() {
    start(Retrying::new);
    nodes.pass(12);

    nodes.outage(190);
    databaseIsDownForFiveMinutes();

    assertRunsOnceAfter(0);
    assertThat(stops.get(0).after()).isBetween(21L, 27L);
  }

  @Test
  void aShortStopTimeoutLeavesHalfOfItsTimeToTheEarlyStop() {
    start(() ->
        new Retrying() {
          @Override
          @Stop(timeout = "8s")
          public void stop(Activation activation) throws Exception {
            super.stop(activation);
          }
        });

    databaseIsDownForFiveMinutes();

    assertRunsOnceAfter(0);
    assertThat(stops.get(0)).isEqualTo(new StopCall(24, 4, false));
  }

  @Test
  void retriesThatCheckTheActivationEndAtTheInterrupt() {
    start(() ->
        new Deaf() {
          @Override
          public CompletionStage<?> start(Activation activation) {
            nodes.attempt();
            CompletableFuture<Boolean> stage = begin(activation);
            retry(activation, stage, () -> !activation.isValid());
            return stage;
          }
        });

    databaseIsDownForFiveMinutes();

    assertRunsOnceAfter(0);
    assertThat(stops.get(0).after()).isEqualTo(21);
  }

  @Test
  void aMethodThatSwallowsItsInterruptGetsTheEarlyStopAllTheSame() {
    start(() ->
        new Retrying() {
          @Override
          public CompletionStage<?> start(Activation activation) {
            CompletionStage<?> stage = super.start(activation);
            try {
              activation.timer().pause(ofSeconds(databaseIsUp ? 0 : 60));
            } catch (InterruptedException e) {
              // The fault under test.
            }
            return stage;
          }
        });

    databaseIsDownForFiveMinutes();

    assertRunsOnceAfter(0);
  }

  @Test
  void aStopMayCancelTheFutureOfAMonoThatRetries() {
    start(() -> new Reactive(true));

    databaseIsDownForFiveMinutes();

    assertRunsOnceAfter(0);
  }

  @Test
  void aMonoThatTheStopIgnoresHaltsJvmsUntilTheServiceIsHeldBack() {
    start(() -> new Reactive(false));

    databaseIsDownForFiveMinutes();
    nodes.pass(480);

    assertRunsOnceAfter(4);
  }

  @Test
  void retriesThatNothingCanEndHaltJvmsButNeverRunTwice() {
    start(Deaf::new);

    databaseIsDownForFiveMinutes();
    nodes.pass(480);

    assertRunsOnceAfter(4);
  }

  @Test
  void withBlockSuchRetriesLeaveTheServiceBlocked() {
    start(() ->
        new Deaf() {
          @Override
          @Stop(onFail = OnFail.BLOCK)
          public void stop(Activation activation) {
            super.stop(activation);
          }
        });

    databaseIsDownForFiveMinutes();

    assertRunsOnceAfter(0);
    assertThat(nodes.attempts).hasSize(1);
    assertThat(nodes.cluster.node("node1").status().toText()).contains("blocked");
  }

  @Test
  void aStandbyWaitsForALongStartWithinItsTimeout() {
    String first = start(Patient::new);
    nodes.pass(8);

    nodes.standby(first);
    nodes.pass(180);

    assertRunsOnceAfter(0);
    assertThat(nodes.cluster.activeOn("feed")).doesNotContain(first).hasSize(1);
    assertThat(nodes.cluster.node(first).status().failures()).isEmpty();
  }

  @Test
  void aSecondInterruptEndsNoWait() {
    String first = start(() -> new Slow(35));
    nodes.pass(15);

    nodes.standby(first); // The timeout follows 5 s later.
    nodes.pass(120);

    assertRunsOnceAfter(0);
    assertThat(stops.stream().map(StopCall::after)).containsExactly(25L, 35L);
  }

  @Test
  void theTimeoutOfTheStartDoesNotInterruptItsEarlyStop() {
    String first =
        start(() ->
            new Retrying() {
              @Override
              public void stop(Activation activation) throws Exception {
                activation.timer().pause(ofSeconds(2));
                super.stop(activation);
              }
            });
    nodes.pass(9);

    nodes.standby(first); // The early stop begins 1 s before the timeout.
    databaseIsDownForFiveMinutes();

    assertRunsOnceAfter(0);
  }

  @Test
  void aFailureOfTheEarlyStopEndsNoWait() {
    start(() ->
        new Slow(35) {
          @Override
          public void stop() {
            if (connection == null) {
              throw new IllegalStateException("not connected yet");
            }
            super.stop();
          }
        });

    nodes.pass(120);

    assertRunsOnceAfter(0);
    assertThat(warnings.containing("the early call of")).hasSize(1);
  }

  @Test
  void anOutageOfTheStoreDuringASlowStartHaltsThatJvm() {
    start(() -> new Slow(35));
    nodes.pass(8);

    nodes.outage(190);
    nodes.pass(120);

    assertRunsOnceAfter(1);
  }

  @Test
  void aNodeThatLeavesDuringALongStartIsHalted() {
    String first = start(Patient::new);
    nodes.pass(8);

    nodes.leave(first);
    nodes.pass(180);

    assertRunsOnceAfter(1);
  }

  @Test
  void inAnOutageBothCallsOfASlowStopMustFitIntoTheStopBudget() {
    start(() ->
        new Retrying() {
          @Override
          public void stop(Activation activation) throws Exception {
            super.stop(activation);
            activation.timer().pause(ofSeconds(3));
          }
        });
    nodes.pass(2);

    nodes.outage(190);
    databaseIsUp = true;
    nodes.pass(120);

    assertRunsOnceAfter(1);
  }

  @Test
  void aStopThatDoesNothingAtItsSecondCallRunsTwiceAndTheLogSaysWhy() {
    start(() ->
        new Slow(35) {
          private final AtomicBoolean stopped = new AtomicBoolean();

          @Override
          public void stop() {
            if (!stopped.getAndSet(true)) {
              super.stop();
            }
          }
        });

    nodes.pass(120);

    assertThat(nodes.mostCopies()).isEqualTo(2);
    assertThat(warnings.containing("succeeded after"))
        .singleElement()
        .asString()
        .contains("Slow.start(Activation)", "Slow.stop()", "second call");
  }

  @Test
  void theNextMemberOfAGroupStartsAfterTheStage() {
    @HaResource(value = "feed", group = "shop", groupPosition = 1)
    class First extends Slow {
      First() {
        super(15);
      }
    }
    @HaResource(value = "cart", group = "shop", groupPosition = 2)
    class Second {
      @Start
      public void start() {}

      @Stop
      public void stop() {}
    }
    nodes.start(node -> node.resource(new First()).resource(new Second()));

    nodes.pass(14);
    assertThat(nodes.cluster.activeOn("cart")).isEmpty();
    nodes.pass(2);

    assertThat(nodes.cluster.activeOn("cart")).hasSize(1);
  }

  @Test
  void theEarlyStopOfAShardGetsTheActivationOfThatShard() {
    List<Integer> stopped = new CopyOnWriteArrayList<>();
    @HaResource("feed")
    @Shards(6)
    class Sharded {
      @Start
      public CompletionStage<?> start(Activation shard) {
        CompletableFuture<Boolean> stage = new CompletableFuture<>();
        boolean slow = shard.instance() == 4 && nodes.attempt();
        var _ = shard.timer().schedule(ofSeconds(slow ? 35 : 0), () -> stage.complete(true));
        return stage;
      }

      @Stop
      public void stop(Activation shard) {
        stopped.add(shard.instance());
      }
    }
    nodes.start(node -> node.resource(new Sharded()));

    nodes.pass(34);

    assertThat(stopped).containsExactly(4);
  }
}
