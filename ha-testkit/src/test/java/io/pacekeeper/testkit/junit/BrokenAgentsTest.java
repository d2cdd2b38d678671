package io.pacekeeper.testkit.junit;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The contract finds what agents do wrong. */
class BrokenAgentsTest {
  private final CountDownLatch endOfTest = new CountDownLatch(1);
  private volatile boolean active;

  /** A service that forgets to stop, and whose monitor always returns true. */
  private final Resource.Builder forgetful =
      Resource.whileOpen(
          "forgetful",
          activation -> {
            active = true;
            return () -> {};
          });

  @AfterEach
  void endWork() {
    endOfTest.countDown();
  }

  private ResourceAgentContract contract(Resource.Builder service, BooleanSupplier isActive) {
    return new ResourceAgentContract() {
      @Override
      protected ResourceAgent newAgent() {
        return agentOf(service.build());
      }

      @Override
      protected boolean isActive() {
        return isActive.getAsBoolean();
      }

      @Override
      protected void breakService() {
        active = false;
      }

      @Override
      protected Duration timeout() {
        return Duration.ofMillis(700);
      }
    };
  }

  @Test
  void aStopThatStopsNothingIsFound() {
    assertThatThrownBy(contract(forgetful, () -> active)::theServiceIsInactiveWhenItsStopReturns)
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("the service is active after its stop");
  }

  @Test
  void aMonitorThatNoticesNothingIsFound() {
    assertThatThrownBy(
            contract(forgetful, () -> active)::theMonitorNoticesAFailureAndTheStopSucceedsAfterIt)
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("the monitor of a service that has failed");
  }

  @Test
  void aShutdownThatDoesNotWaitForItsWorkIsFound() {
    ExecutorService executor = Executors.newSingleThreadExecutor();
    Resource.Builder mailer =
        Resource.whileOpen(
            "mailer",
            activation -> {
              var _ = executor.submit(() -> endOfTest.await(60, SECONDS));
              return executor::shutdown;
            });

    assertThatThrownBy(
            contract(mailer, () -> !executor.isTerminated())
                ::theServiceIsInactiveWhenItsStopReturns)
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("the service is active after its stop");
  }

  @Test
  void aStartThatReturnsBeforeTheServiceIsActiveIsFound() {
    Resource.Builder hasty = Resource.whileOpen("hasty", activation -> () -> {});

    assertThatThrownBy(contract(hasty, () -> false)::aNewAgentIsInactiveUntilItsStart)
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("the service is active when its start returns");
  }

  @Test
  void aBodyThatNeverBeginsItsWorkIsFound() {
    Resource.Builder idle =
        Resource.whileRunning("idle", activation -> endOfTest.await(60, SECONDS));

    assertThatThrownBy(contract(idle, () -> false)::aNewAgentIsInactiveUntilItsStart)
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("the service does not become active after its start");
  }
}
