package io.pacekeeper.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.api.fencing.FencingDeviceDefinition;
import io.pacekeeper.api.fencing.FencingResult;
import io.pacekeeper.api.fencing.FencingTarget;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.document.AnswersDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeRequest;
import io.pacekeeper.core.document.RequestsDocument;
import io.pacekeeper.core.document.Transaction;
import io.pacekeeper.runtime.thread.DetachedStage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A thread of a node dies or cannot be started. The node goes on, or ends with an error. */
@Timeout(60)
class ThreadFailureTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final FencingDeviceDefinition IPMI =
      FencingDeviceDefinition.builder("ipmi").hosts("node2").build();

  private final FakeStore store = new FakeStore();
  private final List<HaNode> nodes = new ArrayList<>();
  private final BlockingQueue<Integer> halts = new LinkedBlockingQueue<>();

  @AfterEach
  void close() {
    nodes.forEach(HaNode::close);
    store.close();
    assertThat(halts).as("halts").isEmpty();
  }

  @Test
  void aDcWithoutAThreadForItsDecisionsStillDecides() throws Exception {
    try (var shortage = new ThreadShortage(DecisionThread.class)) {
      HaNode node = start(builder().resource(ledger()));

      shortage.awaitRefusal();
      assertThat(node.awaitActive("ledger", TIMEOUT)).isTrue();
    }
  }

  @Test
  void aNodeRunsItsServicesWithoutAWarmUp() throws Exception {
    try (var shortage = new ThreadShortage(WarmupThread.class)) {
      HaNode node = start(builder().warmup(true).resource(ledger()));

      shortage.awaitRefusal();
      assertThat(node.awaitActive("ledger", TIMEOUT)).isTrue();
    }
  }

  @Test
  void aWarmUpThatIsTurnedOffAsksForNoThread() throws Exception {
    try (var shortage = new ThreadShortage(WarmupThread.class)) {
      HaNode node = start(builder().warmup(false).resource(ledger()));

      assertThat(node.awaitActive("ledger", TIMEOUT)).isTrue();
      assertThat(shortage.refusals()).isZero();
    }
  }

  @Test
  void aNodeClosesWithoutAThreadForThat() throws Exception {
    try (var shortage = new ThreadShortage(RuntimeNode.class)) {
      HaNode node = start(builder().resource(ledger()));
      assertThat(node.awaitActive("ledger", TIMEOUT)).isTrue();

      var closed = node.whenClosed().toCompletableFuture();
      try (var alsoForTheStage = new ThreadShortage(DetachedStage.class)) {
        node.close();
      }

      shortage.awaitRefusal();
      assertThat(closed).succeedsWithin(TIMEOUT);
      assertThat(node.isActive("ledger")).isFalse();
    }
  }

  @Test
  void aBodyWhoseThreadDiesWhileItReportsItsFailureIsStartedAgain() {
    AtomicInteger runs = new AtomicInteger();
    Resource.Body body =
        activation -> {
          if (runs.incrementAndGet() == 1) {
            throw new Indescribable();
          }
          new CountDownLatch(1).await();
        };

    start(builder().resource(Resource.whileRunning("ledger", body).build()));

    await().until(() -> runs.get() == 2);
  }

  @Test
  void aFencingThreadThatDiesOutsideTheDeviceEndsTheNode() {
    FencingDevice device =
        new FencingDevice() {
          @Override
          public FencingResult off(FencingTarget target) {
            return FencingResult.succeeded();
          }

          @Override
          public FencingResult monitor(Duration timeout) {
            throw new Indescribable();
          }
        };

    HaNode node = start(builder().fencingDevice(IPMI, device));

    assertThat(node.whenClosed().toCompletableFuture())
        .failsWithin(TIMEOUT)
        .withThrowableThat()
        .withMessageContaining("a thread for fencing has failed");
  }

  @Test
  void aProofWithoutAThreadIsRefusedAndTheNodeGoesOn() throws Exception {
    HaNode node =
        start(
            FakeNodeBuilder.on(() -> new WithoutProofs(store.layer()))
                .cluster("short")
                .node("node1")
                .halter(halts::add)
                .resource(ledger()));
    assertThat(node.awaitActive("ledger", TIMEOUT)).isTrue();
    NodeRequest request =
        new NodeRequest("r1", NodeRequest.Kind.PROVE, null, "challenge", "ann", Instant.now());
    var step =
        new Transaction.Create(
            DocumentKey.requests("node1"), new RequestsDocument(List.of(request)));

    store.layer().execute(new Effect.Commit(1, new Transaction(List.of(step))));

    DocumentKey answers = DocumentKey.answers("node1");
    await().until(() -> store.get(answers) != null);
    assertThat(store.get(answers).as(AnswersDocument.class).answers())
        .singleElement()
        .matches(answer -> !answer.done() && answer.text().contains("no thread"));
    assertThat(node.isActive("ledger")).isTrue();
  }

  private FakeNodeBuilder builder() {
    return FakeNodeBuilder.on(store::layer).cluster("short").node("node1").halter(halts::add);
  }

  private HaNode start(FakeNodeBuilder builder) {
    HaNode node = builder.start();
    nodes.add(node);
    return node;
  }

  private static Resource ledger() {
    return Resource.whileOpen("ledger", activation -> () -> {}).build();
  }

  /** Fails whoever handles it, as any error does while the heap is full. */
  private static final class Indescribable extends RuntimeException {
    @Override
    public String getMessage() {
      throw new OutOfMemoryError("planted by a test");
    }
  }

  private record WithoutProofs(ClusterLayer layer) implements ClusterLayer {
    @Override
    public void start(Consumer<? super Input.FromLayer> mailbox) {
      layer.start(mailbox);
    }

    @Override
    public void execute(Effect.ToLayer effect) {
      layer.execute(effect);
    }

    @Override
    public void prove(Effect.Prove question, Consumer<? super Input.Proved> mailbox) {
      throw new OutOfMemoryError("unable to create native thread: planted by a test");
    }

    @Override
    public void close() {
      layer.close();
    }
  }
}
