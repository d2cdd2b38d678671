package io.pacekeeper.testkit.junit;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.internal.ActivationTimer;
import io.pacekeeper.api.internal.StopPatience;
import io.pacekeeper.runtime.annotation.AnnotatedResource;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingSupplier;

/**
 * Tests that a service or a {@link ResourceAgent} behaves as the cluster requires. Extend this
 * class in your tests and implement its methods; JUnit runs the inherited tests. As on a real node,
 * the activation ends just before the stop, and a second start uses the same service object. So a
 * stop that calls {@code requireValid} fails here, as it would in production.
 *
 * <pre>{@code
 * class LedgerTest extends ResourceAgentContract {
 *   private final LedgerServer server = new LedgerServer();
 *
 *   protected ResourceAgent newAgent() {
 *     return agentOf(new LedgerService(server));
 *   }
 *
 *   protected boolean isActive() {
 *     return server.isListening() || server.requestsUnderWay() > 0;
 *   }
 *
 *   protected void breakService() {
 *     server.kill();
 *   }
 * }
 * }</pre>
 */
public abstract class ResourceAgentContract {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(10);

  /**
   * The test checks that an interrupted start does not make the service active later, after the
   * stop. It keeps checking for twice the duration of a normal start, plus this time.
   */
  private static final Duration LATE_WORK = Duration.ofMillis(100);

  /** The class of the agents that run a body. It is not public. */
  private static final Class<?> BODY_AGENT =
      Resource.whileRunning("body", () -> {}).build().newAgent().getClass();

  private final Deque<Instance> created = new ArrayDeque<>();
  private final Checkpoints checkpoints = new MemoryCheckpoints();
  private ResourceDefinition definition = ResourceDefinition.ofDefaults("tested");
  private long tokens;

  /** The agents that {@link #agentOf} has created during the latest call of {@link #newAgent}. */
  private final List<Made> made = new ArrayList<>();

  /**
   * Set by {@link #wrappedSuccessor} to make several agents share one service object. {@link
   * #agentOf} then returns agents that bind to the newest service object when they are first
   * called.
   */
  private boolean sharing;

  private @Nullable Resource newest;

  private record Made(Resource resource, ResourceAgent agent) {}

  private record Instance(ResourceAgent agent, ContractActivation activation) {}

  /** Creates the contract's tests. */
  protected ResourceAgentContract() {}

  /**
   * Creates an agent for one activation. Called several times by some tests. For an annotated
   * service or a {@link Resource}, return {@link #agentOf agentOf(service)}.
   */
  protected abstract ResourceAgent newAgent() throws Exception;

  /**
   * Returns whether the service is active, or any of its work is still under way. Do not ask the
   * agent for this. Keep the service busy, so that the tests find a stop that does not wait for its
   * work, such as an executor's {@code shutdown()} without {@code awaitTermination}.
   */
  protected abstract boolean isActive() throws Exception;

  /**
   * Makes the active service fail. Within the {@linkplain #timeout timeout}, the monitor must
   * notice the failure, or the service must {@linkplain io.pacekeeper.api.Activation#failed report}
   * it.
   */
  protected abstract void breakService() throws Exception;

  /** Returns how long a start, a stop or a monitor may take. Default 20 seconds. */
  protected Duration timeout() {
    return Duration.ofSeconds(20);
  }

  /**
   * Returns whether the service may become active after its start has returned. The tests then wait
   * for {@link #isActive}. They always wait for the body of a {@link Resource#whileRunning}.
   * Default false.
   */
  protected boolean startsInBackground() {
    return false;
  }

  /**
   * Returns a new agent of a service. Its activation has the service's id, and is its first shard
   * if it has shards.
   *
   * @param service a {@link Resource}, or an object of a class annotated with {@link
   *     io.pacekeeper.api.annotation.HaResource}
   */
  protected final ResourceAgent agentOf(Object service) {
    Resource resource = AnnotatedResource.of(service);
    definition = resource.definition();
    newest = resource;
    ResourceAgent agent =
        sharing
            ? LazyAgent.of(() -> Objects.requireNonNull(newest).newAgent())
            : resource.newAgent();
    made.add(new Made(resource, agent));
    return agent;
  }

  /** Stops what a test has left active. */
  @AfterEach
  void stopAgents() {
    while (!created.isEmpty()) {
      try {
        callStop(created.pop());
      } catch (Exception | AssertionError e) {
        // The tests of the stop report this.
      }
    }
  }

  @Test
  void aNewAgentIsInactiveUntilItsStart() throws Exception {
    Instance instance = create();
    assertFalse(isActive(), "the service is active before its start");
    start(instance);
    assertTrue(isActive(), "the service is active when its start returns");
  }

  @Test
  void theMonitorIsTrueWhileTheServiceWorks() throws Exception {
    Instance instance = create();
    start(instance);
    assertTrue(call("monitor", instance.agent::monitor), "the monitor of a service that works");
  }

  @Test
  void theMonitorNoticesAFailureAndTheStopSucceedsAfterIt() throws Exception {
    Instance instance = create();
    start(instance);
    breakService();
    assertTrue(
        eventually(() -> instance.activation.hasFailed() || monitorFails(instance)),
        "the monitor of a service that has failed notices nothing");
    stop(instance);
  }

  @Test
  void theServiceIsInactiveWhenItsStopReturns() throws Exception {
    Instance instance = create();
    start(instance);
    stop(instance);
  }

  @Test
  void aStopSucceedsWithoutAStartAndMoreThanOnce() throws Exception {
    stop(create());
    Instance instance = create();
    start(instance);
    stop(instance);
    stop(instance);
  }

  @Test
  void aStopSucceedsAfterAnInterruptedStart() throws Exception {
    Duration usualStart = timeOfAStart();
    Instance instance = create();
    try {
      call(
          "start",
          () -> {
            instance.activation.interruptStart(timeout());
            instance.agent.start(instance.activation);
            return true;
          });
    } catch (Exception e) {
      // An interrupted start may fail, but the stop after it may not.
    }
    callStop(instance);
    assertFalse(
        within(usualStart.multipliedBy(2).plus(LATE_WORK), this::isActive),
        "the service is active after the stop of an interrupted start: return the start's"
            + " CompletionStage in place of waiting with get(), complete that stage only"
            + " when its work has ended, and let each call of the stop"
            + " close what is open by then, also a second call");
  }

  private Duration timeOfAStart() throws Exception {
    Instance instance = create();
    long began = System.nanoTime();
    start(instance);
    Duration took = Duration.ofNanos(System.nanoTime() - began);
    stop(instance);
    return took;
  }

  @Test
  void theServiceStartsAgainAfterAStop() throws Exception {
    Instance first = create();
    start(first);
    stop(first);
    Instance second = successorOf(first);
    callStart(second);
    assertTrue(
        startsLate(second) ? eventually(this::isActive) : isActive(),
        "the service is not active after its second start: a node starts the same object again,"
            + " so create threads, scopes and flags in the start");
  }

  /**
   * Returns a new agent for the same service object, after {@code first} has started and stopped
   * it.
   */
  @SuppressWarnings("ReferenceEquality") // It must be the same object.
  private Instance successorOf(Instance first) throws Exception {
    if (made.size() != 1) {
      return create(); // The test does not use agentOf, so no service object can be reused.
    }
    Made only = made.get(0);
    return only.agent == first.agent ? register(only.resource.newAgent()) : wrappedSuccessor();
  }

  /**
   * Returns an agent whose service object has already been started and stopped by another agent.
   * Used if the test's {@link #newAgent} wraps the result of {@link #agentOf}.
   *
   * <p>The two agents must share one service object, but each call of {@code newAgent} creates a
   * new object, and only that method can create the wrapper. So this method calls it twice, and
   * binds both agents to the second object. The first object would not do, because the test may
   * observe only the newest one.
   */
  private Instance wrappedSuccessor() throws Exception {
    sharing = true;
    try {
      Instance first = create();
      Instance second = create();
      start(first);
      assertTrue(isActive());
      stop(first);
      return second;
    } catch (Exception | AssertionError e) {
      // The test's wrapper does not work with a shared service object. Fall back to a new object.
      sharing = false;
      stopAgents();
      return create();
    }
  }

  @Test
  void aDemotionSucceedsWithoutAPromotion() throws Exception {
    Instance instance = create();
    start(instance);
    call(
        "demote",
        () -> {
          instance.agent.demote();
          return true;
        });
  }

  private Instance create() throws Exception {
    made.clear();
    return register(newAgent());
  }

  private Instance register(ResourceAgent agent) {
    created.push(new Instance(agent, new ContractActivation(definition, ++tokens, checkpoints)));
    return created.element();
  }

  private void start(Instance instance) throws Exception {
    callStart(instance);
    if (startsLate(instance)) {
      assertTrue(eventually(this::isActive), "the service does not become active after its start");
    }
  }

  private boolean startsLate(Instance instance) {
    return BODY_AGENT.isInstance(instance.agent) || startsInBackground();
  }

  private void callStart(Instance instance) throws Exception {
    call(
        "start",
        () -> {
          instance.agent.start(instance.activation);
          return true;
        });
  }

  private boolean monitorFails(Instance instance) {
    try {
      return !call("monitor", instance.agent::monitor);
    } catch (Exception e) {
      return true;
    }
  }

  private void stop(Instance instance) throws Exception {
    callStop(instance);
    assertFalse(isActive(), "the service is active after its stop");
  }

  private void callStop(Instance instance) throws Exception {
    instance.activation.beginStop(timeout());
    call(
        "stop",
        () -> {
          instance.agent.stop();
          return true;
        });
    endTasks(instance.activation);
  }

  /** Closes the activation's timer and waits for its tasks, as a node does after a stop. */
  private void endTasks(ContractActivation stopped) throws InterruptedException {
    ActivationTimer timer = stopped.timer();
    timer.close();
    if (!StopPatience.await(stopped, timeout(), timer::awaitRunning)) {
      timer.interruptRunning();
      assertTrue(
          timer.awaitRunning(stopped.stopTimeLeft().orElseThrow()),
          "a task of the timer outlasts the stop, which would halt the JVM: let it end at an interrupt");
    }
  }

  private boolean call(String operation, ThrowingSupplier<Boolean> body) throws Exception {
    return assertTimeoutPreemptively(timeout(), body, () -> operation + " takes too long");
  }

  /** Returns whether the condition holds within the timeout. */
  private boolean eventually(Callable<Boolean> condition) throws Exception {
    return within(timeout(), condition);
  }

  private static boolean within(Duration time, Callable<Boolean> condition) throws Exception {
    long began = System.nanoTime();
    while (!condition.call()) {
      if (Duration.ofNanos(System.nanoTime() - began).compareTo(time) > 0) {
        return false;
      }
      Thread.sleep(POLL_INTERVAL.toMillis());
    }
    return true;
  }
}
