package io.pacekeeper.runtime.guava;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.AbstractExecutionThreadService;
import com.google.common.util.concurrent.AbstractIdleService;
import com.google.common.util.concurrent.AbstractScheduledService;
import com.google.common.util.concurrent.AbstractService;
import com.google.common.util.concurrent.Service;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ResourceAgent;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A service is stopped after the timeout of its start, which is still under way. */
class LateStartTest {
  enum Kind {
    IDLE,
    SCHEDULED,
    THREAD,
    PLAIN
  }

  private final CompletableFuture<Void> answer = new CompletableFuture<>();

  @ParameterizedTest
  @EnumSource
  void aStartThatFailsLateIsNoFailedStop(Kind kind) throws Exception {
    Service service = service(kind, LateStartTest::crash, () -> {});
    stoppedWhileItStarts(service).stop();
    assertThat(service.failureCause()).hasMessage("planted");
  }

  @ParameterizedTest
  @EnumSource(names = {"IDLE", "SCHEDULED", "PLAIN"})
  void itMayThrowTheExceptionOfAnotherThread(Kind kind) throws Exception {
    RuntimeException foreign = new IllegalStateException();
    Service service =
        service(
            kind,
            () -> {
              throw foreign;
            },
            () -> {});
    stoppedWhileItStarts(service).stop();
    assertThat(service.failureCause()).isSameAs(foreign);
  }

  @ParameterizedTest
  @EnumSource
  void aStartThatSucceedsLateIsStopped(Kind kind) {
    Service service = service(kind, () -> {}, () -> {});
    stoppedWhileItStarts(service);
    await().until(() -> service.state() == Service.State.TERMINATED);
  }

  @ParameterizedTest
  @EnumSource
  void aStopThatThrowsAfterALateStartHasFailed(Kind kind) {
    ResourceAgent agent = stoppedWhileItStarts(service(kind, () -> {}, LateStartTest::crash));
    assertThatThrownBy(agent::stop).hasRootCauseMessage("planted");
  }

  @Test
  void aStartUpSeesThatItShouldGiveUp() throws Exception {
    Service service =
        new AbstractIdleService() {
          @Override
          protected void startUp() {
            await().dontCatchUncaughtExceptions().until(() -> state() == State.STOPPING);
          }

          @Override
          protected void shutDown() {}
        };
    stoppedWhileItStarts(service).stop();
    assertThat(service.state()).isEqualTo(Service.State.TERMINATED);
  }

  @Test
  void aStartThatCanBeCancelledIsCancelled() throws Exception {
    Service service = cancelledBy(() -> {});
    stoppedWhileItStarts(service).stop();
    assertThat(service.state()).isEqualTo(Service.State.TERMINATED);
  }

  @Test
  void aCancellationThatThrowsIsAFailedStopBecauseTheStartMayGoOn() {
    ResourceAgent agent =
        stoppedWhileItStarts(
            cancelledBy(() -> {
              throw new IllegalStateException("no connection yet");
            }));
    assertThatThrownBy(agent::stop).hasStackTraceContaining("no connection yet");
  }

  private static Service cancelledBy(Runnable cancellation) {
    return new AbstractService() {
      @Override
      protected void doStart() {}

      @Override
      protected void doCancelStart() {
        cancellation.run();
        notifyStopped();
      }

      @Override
      protected void doStop() {}
    };
  }

  private ResourceAgent stoppedWhileItStarts(Service service) {
    Activation activation =
        (Activation)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Activation.class},
                (proxy, method, arguments) -> null);
    ResourceAgent agent = GuavaResource.of("feed", _ -> service).build().newAgent();
    Thread.currentThread().interrupt();
    assertThatThrownBy(() -> agent.start(activation)).isInstanceOf(InterruptedException.class);
    Thread.currentThread().interrupt();
    assertThatThrownBy(agent::stop).isInstanceOf(InterruptedException.class);
    answer.complete(null);
    return agent;
  }

  private static void crash() {
    throw new IllegalStateException("planted");
  }

  private Service service(Kind kind, Runnable starts, Runnable stops) {
    Runnable late =
        () -> {
          answer.join();
          starts.run();
        };
    return switch (kind) {
      case IDLE ->
          new AbstractIdleService() {
            @Override
            protected void startUp() {
              late.run();
            }

            @Override
            protected void shutDown() {
              stops.run();
            }
          };
      case SCHEDULED ->
          new AbstractScheduledService() {
            @Override
            protected void startUp() {
              late.run();
            }

            @Override
            protected void shutDown() {
              stops.run();
            }

            @Override
            protected void runOneIteration() {}

            @Override
            protected Scheduler scheduler() {
              return Scheduler.newFixedDelaySchedule(Duration.ofDays(1), Duration.ofDays(1));
            }
          };
      case THREAD ->
          new AbstractExecutionThreadService() {
            @Override
            protected void startUp() {
              late.run();
            }

            @Override
            protected void shutDown() {
              stops.run();
            }

            @Override
            protected void run() {}
          };
      case PLAIN ->
          new AbstractService() {
            @Override
            protected void doStart() {
              new Thread(this::connect).start();
            }

            private void connect() {
              try {
                late.run();
                notifyStarted();
              } catch (RuntimeException e) {
                notifyFailed(e);
              }
            }

            @Override
            protected void doStop() {
              stops.run();
              notifyStopped();
            }
          };
    };
  }
}
