package io.pacekeeper.testkit.junit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ActivationEndedException;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Nested;

/** The contract holds for each way to write a correct service. */
class CorrectServicesTest {
  private static final Duration SETUP = Duration.ofMillis(20);

  private volatile boolean working;
  private volatile boolean broken;

  private abstract class Contract extends ResourceAgentContract {
    @Override
    protected boolean isActive() {
      return working;
    }

    @Override
    protected void breakService() {
      broken = true;
    }

    @Override
    protected Duration timeout() {
      return Duration.ofSeconds(5);
    }
  }

  /** Works until the activation ends, whatever interrupts it. */
  private void loop(Activation activation) {
    LockSupport.parkNanos(SETUP.toNanos());
    working = true;
    try {
      while (activation.isValid()) {
        if (broken) {
          throw new IllegalStateException("a bad record");
        }
        LockSupport.parkNanos(1_000_000);
      }
    } finally {
      working = false;
    }
  }

  @Nested
  class ALoopWhileTheActivationIsValid extends Contract {
    @Override
    protected ResourceAgent newAgent() {
      return agentOf(Resource.whileRunning("loop", CorrectServicesTest.this::loop).build());
    }
  }

  @Nested
  class ATaskOfTheTimerThatTheNodeWaitsFor extends Contract {
    @Override
    protected ResourceAgent newAgent() {
      return agentOf(Resource.whileOpen("task", this::open, task -> !broken).build());
    }

    @Override
    protected boolean startsInBackground() {
      return true;
    }

    private AutoCloseable open(Activation activation) {
      var task = activation.timer().schedule(Duration.ZERO, () -> work(activation));
      return () -> task.cancel(false);
    }

    private void work(Activation activation) {
      working = true;
      while (activation.isValid()) {
        LockSupport.parkNanos(1_000_000);
      }
      LockSupport.parkNanos(SETUP.toNanos());
      working = false;
    }
  }

  @Nested
  class AnExecutorThatStartsInTheBackgroundAndReportsItsFailure extends Contract {
    @Override
    protected ResourceAgent newAgent() {
      return agentOf(Resource.whileOpen("engine", this::open).build());
    }

    @Override
    protected boolean startsInBackground() {
      return true;
    }

    private AutoCloseable open(Activation activation) {
      ExecutorService executor = Executors.newSingleThreadExecutor();
      var _ =
          CompletableFuture.runAsync(() -> loop(activation), executor)
              .whenComplete((nothing, failure) -> activation.failed("it has ended"));
      return () -> {
        executor.shutdown();
        long seconds = activation.stopTimeLeft().orElseThrow().toSeconds();
        assertThat(executor.awaitTermination(seconds, SECONDS)).isTrue();
      };
    }
  }

  @Nested
  class AShardWithALongStop extends Contract {
    @Override
    protected ResourceAgent newAgent() {
      return agentOf(
          Resource.whileOpen("tenants", this::open, opened -> !broken)
              .shards(1)
              .longStop()
              .build());
    }

    private AutoCloseable open(Activation activation) {
      assertThat(activation.resource()).isEqualTo("tenants");
      assertThat(activation.stopTimeLeft()).isEmpty();
      working = activation.owns("any tenant");
      return () -> {
        assertThatThrownBy(activation::requireValid).isInstanceOf(ActivationEndedException.class);
        assertThat(activation.remaining()).isZero();
        assertThat(activation.untilForcedStop()).isPositive();
        assertThat(activation.longStopTimeout()).contains(timeout());
        working = false;
      };
    }
  }

  @Nested
  class AnAnnotatedServiceThatEndsOnRevocation extends Contract {
    @Override
    protected ResourceAgent newAgent() {
      return agentOf(new Listener());
    }
  }

  @HaResource("listener")
  public final class Listener {
    private @Nullable CountDownLatch ended;

    @Start
    public void start(Activation activation) {
      CountDownLatch ending = new CountDownLatch(1);
      ended = ending;
      working = true;
      activation.onRevoked(() -> {
        working = false;
        ending.countDown();
      });
    }

    @Stop
    public void stop() throws InterruptedException {
      if (ended != null) {
        assertThat(ended.await(5, SECONDS)).isTrue();
      }
    }

    @Monitor(interval = "10s")
    public boolean works() {
      return !broken;
    }
  }
}
