package io.pacekeeper.testkit.junit;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.runtime.annotation.AnnotatedResource;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingSupplier;

/**
 * Tests that a service or a {@link ResourceAgent} does what the cluster relies on. Extend this
 * class in your tests and implement its methods; JUnit runs the inherited tests. As on a node, the
 * activation ends just before the stop.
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

  /** The class of the agents that run a body. It is not public. */
  private static final Class<?> BODY_AGENT =
      Resource.whileRunning("body", () -> {}).build().newAgent().getClass();

  private final Deque<Instance> created = new ArrayDeque<>();
  private final Checkpoints checkpoints = new MemoryCheckpoints();
  private ResourceDefinition definition = ResourceDefinition.ofDefaults("tested");
  private long tokens;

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
    return resource.newAgent();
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
    Instance instance = create();
    try {
      call(
          "start",
          () -> {
            Thread.currentThread().interrupt();
            instance.agent.start(instance.activation);
            return true;
          });
    } catch (Exception e) {
      // An interrupted start may fail, but the stop after it may not.
    }
    stop(instance);
  }

  @Test
  void theServiceStartsAgainAfterAStop() throws Exception {
    Instance first = create();
    start(first);
    stop(first);
    start(create());
    assertTrue(isActive(), "the service is active after its second start");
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
    ResourceAgent agent = newAgent();
    created.push(new Instance(agent, new ContractActivation(definition, ++tokens, checkpoints)));
    return created.element();
  }

  private void start(Instance instance) throws Exception {
    call(
        "start",
        () -> {
          instance.agent.start(instance.activation);
          return true;
        });
    if (BODY_AGENT.isInstance(instance.agent) || startsInBackground()) {
      assertTrue(eventually(this::isActive), "the service does not become active after its start");
    }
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
    // As a node does. A task that outlasts the wait is still active.
    instance.activation.timer().awaitRunning(timeout().dividedBy(2));
  }

  private boolean call(String operation, ThrowingSupplier<Boolean> body) throws Exception {
    return assertTimeoutPreemptively(timeout(), body, () -> operation + " takes too long");
  }

  /** Returns whether the condition holds within the timeout. */
  private boolean eventually(Callable<Boolean> condition) throws Exception {
    long began = System.nanoTime();
    while (!condition.call()) {
      if (Duration.ofNanos(System.nanoTime() - began).compareTo(timeout()) > 0) {
        return false;
      }
      Thread.sleep(POLL_INTERVAL.toMillis());
    }
    return true;
  }
}
