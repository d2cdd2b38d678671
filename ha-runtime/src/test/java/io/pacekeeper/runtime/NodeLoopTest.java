package io.pacekeeper.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.core.controller.ControllerOptions;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.LeaseOptions;
import io.pacekeeper.core.controller.Moment;
import io.pacekeeper.core.controller.NodeOptions;
import io.pacekeeper.core.controller.TimingOptions;
import io.pacekeeper.core.controller.engine.Controller;
import io.pacekeeper.core.controller.state.DecisionRequests;
import io.pacekeeper.core.fencing.FencingCall;
import io.pacekeeper.core.promise.PeerMessage;
import io.pacekeeper.core.scheduler.Scheduler;
import io.pacekeeper.runtime.fencing.Fencer;
import io.pacekeeper.runtime.lease.Watchdog;
import io.pacekeeper.runtime.operation.OperationRunner;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class NodeLoopTest {
  private final List<String> done = new CopyOnWriteArrayList<>();

  @Test
  void theWatchdogIsArmedBeforeAnythingIsStarted() throws Exception {
    CountDownLatch woken = new CountDownLatch(1);
    try (FakeStore store = new FakeStore();
        ClusterLayer layer = store.layer()) {
      NodeLoop loop = loop(layer, Clock.system(), woken::countDown);
      layer.start(loop::post);

      await()
          .until(() -> {
            while (loop.runOne()) {}
            return done.contains("START");
          });
    }
    assertThat(woken.getCount()).isZero();
    assertThat(done.indexOf("armed")).isNotNegative().isLessThan(done.indexOf("START"));
  }

  @Test
  void operationsThatHaveReturnedAreLookedAtTogetherAndEverythingInItsOrder() throws Exception {
    try (FakeStore store = new FakeStore();
        ClusterLayer layer = store.layer()) {
      NodeLoop loop = loop(layer, Clock.system(), () -> {});
      loop.post(new Input.OperationReturned(1, null));
      loop.post(new Input.OperationReturned(2, null));
      loop.post(new Input.ResourceRemoved("ledger"));
      loop.post(new Input.Tick());
      loop.post(new Input.OperationReturned(3, null));

      int steps = 0;
      while (loop.runOne()) {
        steps++;
      }
      assertThat(steps).isEqualTo(4);
    }
  }

  @Test
  void jobsThatAreDueTogetherShareAStep() throws Exception {
    try (FakeStore store = new FakeStore();
        ClusterLayer layer = store.layer()) {
      NodeLoop loop = loop(layer, new FakeClock(), () -> {});
      for (int job = 0; job < 300; job++) {
        loop.post(new Input.PermitAsked("job" + job, 1, null));
        loop.post(new Input.PermitReturned("job" + job, 1));
        loop.post(new Input.JobHasOpenTimes("job" + job, 1, 1));
      }

      assertThat(List.of(loop.runOne(), loop.runOne())).containsExactly(true, false);
    }
  }

  @Test
  void servicesThatPublishAndScoreInTheirStartsShareAStep() throws Exception {
    try (FakeStore store = new FakeStore();
        ClusterLayer layer = store.layer()) {
      NodeLoop loop = loop(layer, new FakeClock(), () -> {});
      for (int service = 0; service < 300; service++) {
        loop.post(new Input.ServicePublished("service" + service, 1, false, new TreeMap<>()));
        loop.post(new Input.PromotionScoreSet("service" + service, 1, 1));
        loop.post(new Input.OperationReturned(service, null));
      }

      assertThat(List.of(loop.runOne(), loop.runOne())).containsExactly(true, false);
    }
  }

  @Test
  void removalsShareAStepButNotWithAnAddition() throws Exception {
    try (FakeStore store = new FakeStore();
        ClusterLayer layer = store.layer()) {
      NodeLoop loop = loop(layer, new FakeClock(), () -> {});
      for (int service = 0; service < 300; service++) {
        loop.post(new Input.ResourceRemoved("service" + service));
      }
      loop.post(new Input.ResourceAdded(ResourceDefinition.ofDefaults("service0")));

      assertThat(List.of(loop.runOne(), loop.runOne(), loop.runOne()))
          .containsExactly(true, true, false);
    }
  }

  @Test
  void aMessageThatArrivesAfterTheClockWasReadWaitsForTheNextStep() throws Exception {
    Queue<Runnable> meanwhile = new ArrayDeque<>();
    FakeClock time = new FakeClock();
    Clock clock =
        () -> {
          Moment read = time.now();
          while (!meanwhile.isEmpty()) {
            meanwhile.remove().run();
          }
          return read;
        };
    try (FakeStore store = new FakeStore();
        ClusterLayer layer = store.layer()) {
      NodeLoop loop = loop(layer, clock, () -> {});
      loop.post(promise(1));
      meanwhile.add(() -> loop.post(promise(2)));

      assertThat(List.of(loop.runOne(), loop.runOne(), loop.runOne()))
          .containsExactly(true, true, false);
    }
  }

  @Test
  void anyNumberOfMessagesDelaysOtherInputsByOneStep() throws Exception {
    try (FakeStore store = new FakeStore();
        ClusterLayer layer = store.layer()) {
      NodeLoop loop = loop(layer, new FakeClock(), () -> {});
      for (int flood = 0; flood < 2; flood++) {
        for (int round = 0; round < 10_000; round++) {
          loop.post(promise(round));
        }
        loop.post(new Input.Tick());

        assertThat(List.of(loop.runOne(), loop.runOne(), loop.runOne()))
            .containsExactly(true, true, false);
      }
    }
  }

  private static Input promise(long round) {
    return new Input.FromPeer(
        new PeerMessage(PeerMessage.Kind.PROMISE, "witness", "incarnation", round));
  }

  private NodeLoop loop(ClusterLayer layer, Clock clock, Runnable wakeup) {
    return new NodeLoop(
        new Controller(options()),
        new NodeLoop.Handlers(
            layer,
            new RecordingRunner(),
            new NoFencer(),
            new RecordingWatchdog(),
            () -> new Input.Measured(1, 2),
            (request, mailbox) ->
                mailbox.accept(DecisionRequests.answer(request, Scheduler::schedule)),
            event -> {},
            (run, took) -> {},
            found -> {},
            known -> {},
            reason -> {},
            effect -> {}),
        clock,
        wakeup);
  }

  static ControllerOptions options() {
    return new ControllerOptions(
        "node1",
        "host",
        1,
        "test",
        () -> "incarnation",
        List.of(ResourceDefinition.ofDefaults("ledger")),
        FencingDefinition.NONE,
        NodeOptions.DEFAULTS
            .withLease(LeaseOptions.ofLength(Duration.ofSeconds(20)))
            .withOperationThreads(1)
            .withTiming(
                TimingOptions.DEFAULTS
                    .withDrainTimeout(Duration.ofSeconds(1))
                    .withResyncInterval(Duration.ofMinutes(1))));
  }

  private final class RecordingRunner implements OperationRunner {
    @Override
    public void tell(Effect.OfCheckpoints news) {}

    @Override
    public void run(Effect.RunOperation operation, Consumer<? super Input> mailbox) {
      assertThat(operation.operation()).isEqualTo(Operation.START);
      done.add(operation.operation().name());
    }

    @Override
    public void interrupt(long id) {}

    @Override
    public void askBegun(long id, Consumer<? super Input> mailbox) {}

    @Override
    public void ask(long question, Consumer<? super Input> mailbox) {}

    @Override
    public void revoke(Effect.RevokeActivation revocation) {}
  }

  private final class RecordingWatchdog implements Watchdog {
    @Override
    public void set(Effect.WatchdogDeadlines deadlines) {
      done.add(deadlines.armed() ? "armed" : "unarmed");
    }

    @Override
    public void halt(String reason) {
      throw new AssertionError(reason);
    }
  }

  private static final class NoFencer implements Fencer {
    @Override
    public void fence(FencingCall call, Consumer<? super Input> mailbox) {
      throw new AssertionError(call);
    }
  }
}
