package io.pacekeeper.testkit.junit;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.ResourceAgent;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingSupplier;

/**
 * Tests that a {@link ResourceAgent} does what the cluster relies on. Extend this class in your
 * tests and implement its methods; JUnit runs the inherited tests.
 *
 * <pre>{@code
 * class LedgerAgentTest extends ResourceAgentContract {
 *   private final LedgerServer server = new LedgerServer();
 *
 *   protected ResourceAgent newAgent() {
 *     return new LedgerAgent(server);
 *   }
 *
 *   protected boolean isActive() {
 *     return server.isListening();
 *   }
 *
 *   protected void breakService() {
 *     server.kill();
 *   }
 * }
 * }</pre>
 */
public abstract class ResourceAgentContract {
  private final Deque<ResourceAgent> created = new ArrayDeque<>();
  private final Checkpoints checkpoints = new MemoryCheckpoints();
  private long tokens;

  /** Creates the contract's tests. */
  protected ResourceAgentContract() {}

  /** Creates an agent for one activation. Called several times by some tests. */
  protected abstract ResourceAgent newAgent() throws Exception;

  /** Returns whether the service is active. Do not ask the agent for this. */
  protected abstract boolean isActive() throws Exception;

  /** Makes the active service fail in a way that the monitor must notice. */
  protected abstract void breakService() throws Exception;

  /** Returns how long a start, a stop or a monitor may take. Default 20 seconds. */
  protected Duration timeout() {
    return Duration.ofSeconds(20);
  }

  /** Stops what a test has left active. */
  @AfterEach
  void stopAgents() {
    for (ResourceAgent agent : created) {
      try {
        agent.stop();
      } catch (Exception e) {
        // The test has failed for this reason already.
      }
    }
  }

  @Test
  void aNewAgentIsInactiveUntilItsStart() throws Exception {
    ResourceAgent agent = create();
    assertFalse(isActive(), "the service is active before its start");
    start(agent);
    assertTrue(isActive(), "the service is active when its start returns");
  }

  @Test
  void theMonitorIsTrueWhileTheServiceWorks() throws Exception {
    ResourceAgent agent = create();
    start(agent);
    assertTrue(call("monitor", agent::monitor), "the monitor of a service that works");
  }

  @Test
  void theMonitorNoticesAFailureAndTheStopSucceedsAfterIt() throws Exception {
    ResourceAgent agent = create();
    start(agent);
    breakService();
    boolean works;
    try {
      works = call("monitor", agent::monitor);
    } catch (Exception e) {
      works = false;
    }
    assertFalse(works, "the monitor of a service that has failed");
    stop(agent);
  }

  @Test
  void theServiceIsInactiveWhenItsStopReturns() throws Exception {
    ResourceAgent agent = create();
    start(agent);
    stop(agent);
  }

  @Test
  void aStopSucceedsWithoutAStartAndMoreThanOnce() throws Exception {
    stop(create());
    ResourceAgent agent = create();
    start(agent);
    stop(agent);
    stop(agent);
  }

  @Test
  void aStopSucceedsAfterAnInterruptedStart() throws Exception {
    ResourceAgent agent = create();
    try {
      call(
          "start",
          () -> {
            Thread.currentThread().interrupt();
            agent.start(newActivation());
            return true;
          });
    } catch (Exception e) {
      // An interrupted start may fail, but the stop after it may not.
    }
    stop(agent);
  }

  @Test
  void theServiceStartsAgainAfterAStop() throws Exception {
    ResourceAgent first = create();
    start(first);
    stop(first);
    start(create());
    assertTrue(isActive(), "the service is active after its second start");
  }

  @Test
  void aDemotionSucceedsWithoutAPromotion() throws Exception {
    ResourceAgent agent = create();
    start(agent);
    call(
        "demote",
        () -> {
          agent.demote();
          return true;
        });
  }

  private ResourceAgent create() throws Exception {
    ResourceAgent agent = newAgent();
    created.addFirst(agent);
    return agent;
  }

  private Activation newActivation() {
    return new UnlimitedActivation(++tokens, checkpoints);
  }

  private void start(ResourceAgent agent) throws Exception {
    call(
        "start",
        () -> {
          agent.start(newActivation());
          return true;
        });
  }

  private void stop(ResourceAgent agent) throws Exception {
    call(
        "stop",
        () -> {
          agent.stop();
          return true;
        });
    assertFalse(isActive(), "the service is active after its stop");
  }

  private boolean call(String operation, ThrowingSupplier<Boolean> body) throws Exception {
    return assertTimeoutPreemptively(timeout(), body, () -> operation + " takes too long");
  }
}
