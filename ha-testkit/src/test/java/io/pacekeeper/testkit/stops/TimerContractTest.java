package io.pacekeeper.testkit.stops;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.ServiceTimer;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.testkit.junit.ResourceAgentContract;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;

/**
 * A service that leaves its tasks to the node keeps the contract, also with a stop that uses the
 * timer.
 */
@Tag("slow")
class TimerContractTest extends ResourceAgentContract {
  private final AtomicInteger atWork = new AtomicInteger();
  private volatile boolean broken;

  @HaResource("relay")
  public class Relay {
    @Start
    public void start(Activation activation) throws InterruptedException {
      CountDownLatch begun = new CountDownLatch(1);
      work(activation.timer(), begun);
      begun.await();
    }

    private void work(ServiceTimer timer, CountDownLatch begun) {
      var _ =
          timer.schedule(
              Duration.ZERO,
              () -> {
                atWork.incrementAndGet();
                begun.countDown();
                try {
                  timer.pause(ofMinutes(1));
                } catch (InterruptedException e) {
                  work(timer, begun);
                } finally {
                  atWork.decrementAndGet();
                }
              });
    }

    @Stop
    public CompletionStage<?> stop(@Nullable Activation activation) {
      if (activation == null) {
        return CompletableFuture.completedStage(true);
      }
      CompletableFuture<Boolean> flushed = new CompletableFuture<>();
      var _ = activation.timer().schedule(Duration.ZERO, () -> flushed.complete(true));
      return flushed;
    }

    @Monitor(interval = "10s")
    public boolean works() {
      return !broken;
    }
  }

  @Override
  protected Duration timeout() {
    return ofSeconds(2);
  }

  @Override
  protected ResourceAgent newAgent() {
    return agentOf(new Relay());
  }

  @Override
  protected boolean isActive() {
    return atWork.get() > 0;
  }

  @Override
  protected void breakService() {
    broken = true;
  }
}
