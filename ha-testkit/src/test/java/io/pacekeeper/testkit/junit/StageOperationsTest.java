package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.completedStage;
import static java.util.concurrent.CompletableFuture.delayedExecutor;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.example.waiting.Waits;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ClusterStatus.FailedOperation;
import io.pacekeeper.api.Notification;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.annotation.Clone;
import io.pacekeeper.api.annotation.Demote;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.MigrateFrom;
import io.pacekeeper.api.annotation.MigrateTo;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Notify;
import io.pacekeeper.api.annotation.Promotable;
import io.pacekeeper.api.annotation.Promote;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import reactor.core.publisher.Mono;

/** Stops, monitors and the other operations may return stages, too. */
@Isolated
// The node calls the annotated methods of the local classes.
@SuppressWarnings({"UnusedMethod", "UnusedVariable", "EffectivelyPrivate"})
class StageOperationsTest {
  @AutoClose private final StageCluster nodes = new StageCluster();
  @AutoClose private final Warnings warnings = new Warnings();
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private volatile Function<Activation, CompletionStage<?>> stopping = any -> completedStage(1);
  private volatile Supplier<CompletionStage<Boolean>> checking = () -> completedStage(true);

  private static CompletionStage<?> after(int seconds, Activation activation) {
    CompletableFuture<Boolean> stage = new CompletableFuture<>();
    var _ = activation.timer().schedule(ofSeconds(seconds), () -> stage.complete(true));
    return stage;
  }

  @HaResource("feed")
  public class Feed {
    private volatile StageCluster.@Nullable Copy work;

    @Start
    public void start() {
      nodes.attempt();
      work = nodes.open();
    }

    @Stop
    public CompletionStage<?> stop(Activation activation) {
      return stopping.apply(activation).thenRun(this::close);
    }

    private void close() {
      if (work != null) {
        work.close();
      }
    }

    @Monitor(interval = "10s")
    public CompletionStage<Boolean> works() {
      return checking.get();
    }
  }

  private String startFeed() {
    nodes.start(node -> node.resource(new Feed()));
    return nodes.cluster.awaitActive("feed");
  }

  private List<String> reasons() {
    return nodes.cluster.node("node1").status().failures().stream()
        .map(FailedOperation::reason)
        .toList();
  }

  @Test
  void theSuccessorStartsWhenTheStageOfTheStopHasCompleted() {
    stopping = activation -> after(15, activation);
    String first = startFeed();

    nodes.standby(first);
    nodes.pass(20);

    assertThat(nodes.attempts).hasSize(2);
    assertThat(nodes.mostCopies()).isEqualTo(1);
    assertThat(nodes.halts).isEmpty();
  }

  @Test
  void aStageThatCompletesWithAnotherStageLastsUntilThatOneHasCompleted() {
    CompletableFuture<CompletionStage<?>> ofItself = new CompletableFuture<>();
    ofItself.complete(ofItself);
    @HaResource("feed")
    class Nested {
      @Start
      public CompletionStage<?> start() {
        nodes.attempt();
        return ofItself;
      }

      @Stop
      public CompletionStage<?> stop(Activation activation) {
        return completedStage(1).thenApply(one -> after(15, activation));
      }
    }

    nodes.standby(nodes.start(node -> node.resource(new Nested())));

    nodes.pass(10);
    assertThat(nodes.attempts).hasSize(1);
    nodes.pass(10);
    assertThat(nodes.attempts).hasSize(2);
  }

  @Test
  void aStopWhoseStageOutlastsItsTimeoutHaltsTheJvmAndIsNamed() {
    stopping = activation -> after(25, activation);

    nodes.standby(startFeed());
    nodes.pass(60);

    assertThat(nodes.mostCopies()).isEqualTo(1);
    assertThat(nodes.halts)
        .singleElement()
        .asString()
        .endsWith("timed out at the stage of " + Feed.class.getName() + ".stop");
  }

  @Test
  void aStopWhoseStageFailsHaltsTheJvmAndIsNamed() {
    stopping = activation -> CompletableFuture.failedStage(new IOException("still flushing"));

    nodes.standby(startFeed());
    nodes.pass(60);

    assertThat(nodes.halts)
        .singleElement()
        .asString()
        .contains("the stop of feed failed: java.io.IOException: still flushing")
        .endsWith("threw at the stage of " + Feed.class.getName() + ".stop");
  }

  @Test
  void aMonitorThatNeverCompletesIsAbandonedAtItsTimeoutAndNotCancelled() {
    CompletableFuture<Boolean> never = new CompletableFuture<>();
    startFeed();
    checking = () -> never;

    nodes.pass(35);

    assertThat(reasons()).singleElement().asString().startsWith("timed out after 20000 ms");
    assertThat(nodes.attempts).hasSize(2);

    nodes.pass(265);
    checking = () -> completedStage(true);
    nodes.pass(120);

    assertThat(nodes.cluster.activeOn("feed")).hasSize(1);
    assertThat(nodes.halts).isEmpty();
    assertThat(never).isNotDone();
  }

  @Test
  void aMonitorFailsWithFalse() {
    startFeed();
    checking = () -> completedStage(false);

    nodes.pass(11);

    assertThat(reasons()).containsExactly("monitor returned false");
  }

  @Test
  void anEmptyMonoIsNoPassedCheck() {
    startFeed();
    checking = () -> Mono.<Boolean>empty().toFuture();

    nodes.pass(11);

    assertThat(reasons()).singleElement().asString().contains("has answered with null");
  }

  @Test
  void theStopWaitsForADemotionThatHasTimedOut() {
    @HaResource("db")
    @Promotable
    class Database {
      @Start
      public void start() {}

      @Promote
      public void promote() {
        nodes.attempt();
        calls.add("promote");
      }

      @Demote
      public CompletionStage<?> demote(Activation activation) {
        return after(30, activation).thenRun(() -> calls.add("demoted"));
      }

      @Stop
      public void stop() {
        calls.add("stop");
      }
    }

    nodes.standby(nodes.start(node -> node.resource(new Database())));
    nodes.pass(60);

    assertThat(calls).containsExactly("promote", "demoted", "stop", "promote");
  }

  @Test
  void aSlowMigrationIsStoppedLikeASlowStart() {
    class Migrating extends Feed {
      @MigrateTo
      public byte[] hand() {
        return new byte[1];
      }

      @MigrateFrom
      public CompletionStage<?> take(Activation activation, byte[] state) {
        return after(35, activation).thenRun(this::start).thenRun(() -> calls.add("taken"));
      }
    }
    String first = nodes.start(node -> node.resource(new Migrating()));
    nodes.pass(1);

    nodes.standby(first);
    nodes.pass(120);

    assertThat(calls).containsExactly("taken");
    assertThat(nodes.mostCopies()).isEqualTo(1);
    assertThat(nodes.copies()).isEqualTo(1);
    assertThat(nodes.halts).isEmpty();
  }

  @Test
  void aNotificationThatRetriesHaltsNothingAndEndsBeforeTheStopDoes() {
    @HaResource("cache")
    @Clone(max = 1)
    class Cache {
      private final CompletableFuture<Boolean> closed = new CompletableFuture<>();

      @Start
      public void start() {}

      @Notify
      public CompletionStage<?> follow(Activation activation, Notification news) {
        if (!nodes.attempt()) {
          return completedStage(true);
        }
        return closed.thenCompose(any -> after(2, activation)).thenRun(() -> calls.add("late"));
      }

      @Stop
      public void stop() {
        calls.add("stop");
        closed.complete(true);
      }
    }
    String first = nodes.start(node -> node.resource(new Cache()));
    nodes.pass(120);
    assertThat(nodes.attempts).as("no notification overlaps the open one").hasSize(1);

    nodes.standby(first);
    nodes.pass(60);

    assertThat(calls).containsExactly("stop", "late", "stop");
    assertThat(nodes.halts).isEmpty();
  }

  @Test
  void aStageThatARealThreadCompletesTakesNoTimeOfTheTest() {
    @HaResource("feed")
    class Quick {
      @Start(timeout = "1ms")
      public CompletionStage<?> start() {
        return CompletableFuture.runAsync(() -> {}, delayedExecutor(200, MILLISECONDS));
      }

      @Stop
      public void stop() {}
    }
    try (TestCluster cluster = TestCluster.inMemory(1)) {
      cluster.start(node -> node.resource(new Quick()));

      cluster.awaitActive("feed");

      assertThat(cluster.node("node1").status().failures()).isEmpty();
    }
  }

  @Test
  void aKilledNodeCallsNoEarlyStop() {
    @HaResource("feed")
    class Hanging {
      @Start
      public CompletionStage<?> start() {
        return nodes.attempt() ? new CompletableFuture<>() : completedStage(true);
      }

      @Stop
      public void stop() {
        calls.add("stop");
      }
    }
    String first = nodes.start(node -> node.resource(new Hanging()));

    nodes.cluster.crash(first);
    nodes.cluster.awaitMove("feed", first);

    assertThat(calls).isEmpty();
  }

  @Test
  void anInterruptThatEndsGetInAStartIsNamedInAWarning() {
    assertThat(warningsOfAStartThat(Waits::forAFuture))
        .singleElement()
        .asString()
        .contains("the start was interrupted while com.example.waiting.Waits.forAFuture waited");
  }

  @Test
  void aTimeoutOfGetInAStartIsNamedInAWarning() {
    Resource.Opener impatient =
        activation -> {
          if (nodes.attempt()) {
            Waits.briefly();
          }
          return () -> {};
        };

    nodes.start(node -> node.resource(Resource.whileOpen("feed", impatient).build()));
    nodes.pass(1);

    assertThat(warnings.containing("the start gave up while com.example.waiting.Waits.briefly"))
        .hasSize(1);
  }

  @Test
  void anInterruptThatEndsAnotherWaitIsNot() {
    assertThat(warningsOfAStartThat(Waits::forALatch)).isEmpty();
  }

  private List<String> warningsOfAStartThat(Runnable waits) {
    Resource feed =
        Resource.whileOpen(
                "feed",
                activation -> {
                  if (nodes.attempt()) {
                    Waits.afterTheInterrupt(activation.timer(), Duration.ofMinutes(1), waits);
                  }
                  return () -> {};
                })
            .build();
    nodes.start(node -> node.resource(feed));
    nodes.pass(25);
    assertThat(warnings.containing("start was interrupted")).isNotEmpty();
    return warnings.containing("waited for a future");
  }
}
