package io.pacekeeper.testkit.junit;

import static java.util.concurrent.CompletableFuture.delayedExecutor;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The contract starts a service again and interrupts its start in the way that a node does. */
class ContractLikeANodeTest {
  /** A service whose test watches only the newest object. */
  @HaResource("poller")
  public static class Poller {
    volatile boolean working;

    @Stop
    public void stop() {
      working = false;
    }

    CompletableFuture<Void> deploy() {
      return CompletableFuture.runAsync(() -> working = true, delayedExecutor(100, MILLISECONDS));
    }
  }

  public static class Restartable extends Poller {
    @Start
    public void start() {
      working = true;
    }
  }

  public static class StartsOnce extends Poller {
    private volatile boolean running = true;

    @Start
    public void start() {
      working = running;
    }

    @Override
    public void stop() {
      running = false;
      super.stop();
    }
  }

  public static class Prepared extends Poller {
    volatile boolean prepared;

    @Start
    public void start() {
      working = prepared;
    }
  }

  public static class WaitsWithGet extends Poller {
    @Start
    public void start() throws Exception {
      deploy().get();
    }
  }

  public static class ReturnsItsStage extends Poller {
    @Start
    public CompletionStage<?> start() {
      return deploy();
    }
  }

  public static class StopsOnce extends ReturnsItsStage {
    private final AtomicBoolean stopped = new AtomicBoolean();

    @Override
    public void stop() {
      if (!stopped.getAndSet(true)) {
        super.stop();
      }
    }
  }

  private static final class Contract extends ResourceAgentContract {
    private final Supplier<Poller> services;
    private final BiFunction<Poller, ResourceAgent, ResourceAgent> wrapping;
    private @Nullable Poller last;

    Contract(Supplier<Poller> services) {
      this(services, (service, agent) -> agent);
    }

    Contract(Supplier<Poller> services, BiFunction<Poller, ResourceAgent, ResourceAgent> wrapping) {
      this.services = services;
      this.wrapping = wrapping;
    }

    @Override
    protected ResourceAgent newAgent() {
      last = services.get();
      return wrapping.apply(last, agentOf(last));
    }

    @Override
    protected boolean isActive() {
      return last != null && last.working;
    }

    @Override
    protected void breakService() {}

    @Override
    protected Duration timeout() {
      return Duration.ofSeconds(10);
    }
  }

  /** Wraps an agent, and refuses a second start. */
  private static ResourceAgent wrapped(ResourceAgent agent, Runnable beforeStart) {
    AtomicBoolean started = new AtomicBoolean();
    return new ResourceAgent() {
      @Override
      public void start(Activation activation) throws Exception {
        assertThat(started.getAndSet(true)).as("this agent was started before").isFalse();
        beforeStart.run();
        agent.start(activation);
      }

      @Override
      public void stop() throws Exception {
        agent.stop();
      }
    };
  }

  @Test
  void aServiceThatStartsOnlyOnceIsFound() {
    assertThatThrownBy(new Contract(StartsOnce::new)::theServiceStartsAgainAfterAStop)
        .hasMessageContaining("a node starts the same object again");
  }

  @Test
  void itIsAlsoFoundInsideAWrapper() {
    var contract = new Contract(StartsOnce::new, (service, agent) -> wrapped(agent, () -> {}));

    assertThatThrownBy(contract::theServiceStartsAgainAfterAStop)
        .hasMessageContaining("a node starts the same object again");
  }

  @Test
  void aServiceThatStartsAgainPassesWithAndWithoutAWrapper() {
    var wrapping = new Contract(Restartable::new, (service, agent) -> wrapped(agent, () -> {}));

    assertThatCode(new Contract(Restartable::new)::theServiceStartsAgainAfterAStop)
        .doesNotThrowAnyException();
    assertThatCode(wrapping::theServiceStartsAgainAfterAStop).doesNotThrowAnyException();
  }

  @Test
  void aWrapperThatPreparesItsOwnServicePasses() {
    var contract =
        new Contract(
            Prepared::new,
            (service, agent) -> wrapped(agent, () -> ((Prepared) service).prepared = true));

    assertThatCode(contract::theServiceStartsAgainAfterAStop).doesNotThrowAnyException();
  }

  @Test
  void workThatBeginsAfterAnInterruptedGetIsFound() {
    assertThatThrownBy(new Contract(WaitsWithGet::new)::aStopSucceedsAfterAnInterruptedStart)
        .hasMessageContaining("return the start's CompletionStage");
  }

  @Test
  void aStopThatDoesNothingAtItsSecondCallIsFound() {
    assertThatThrownBy(new Contract(StopsOnce::new)::aStopSucceedsAfterAnInterruptedStart)
        .hasMessageContaining("also a second call");
  }

  @Test
  void aStartThatReturnsItsStagePasses() {
    assertThatCode(new Contract(ReturnsItsStage::new)::aStopSucceedsAfterAnInterruptedStart)
        .doesNotThrowAnyException();
  }
}
