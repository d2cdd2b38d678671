package io.pacekeeper.runtime.guava;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.AbstractExecutionThreadService;
import com.google.common.util.concurrent.AbstractScheduledService;
import com.google.common.util.concurrent.Service;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ActivationEndedException;
import io.pacekeeper.api.ResourceAgent;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The work of a real service of Guava throws while the service is being stopped. */
@Isolated // One test changes the level of a logger.
class FailedWorkTest {
  private final Activation activation =
      (Activation)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {Activation.class},
              (proxy, method, arguments) -> null);
  private final CountDownLatch working = new CountDownLatch(1);
  private final CountDownLatch stopping = new CountDownLatch(1);
  private final AtomicBoolean shutDown = new AtomicBoolean();
  private volatile Callable<?> work =
      () -> {
        throw new ActivationEndedException("feed", 1, "its stop was ordered");
      };
  private volatile boolean shutDownThrows;

  private class Loop extends AbstractExecutionThreadService {
    @Override
    protected void run() throws Exception {
      workUntilTheStop();
    }

    @Override
    protected void shutDown() throws IOException {
      cleanUp();
    }
  }

  private final class Periodic extends AbstractScheduledService {
    @Override
    protected void runOneIteration() throws Exception {
      workUntilTheStop();
    }

    @Override
    protected void shutDown() throws IOException {
      cleanUp();
    }

    @Override
    protected Scheduler scheduler() {
      return Scheduler.newFixedDelaySchedule(0, 1, TimeUnit.HOURS);
    }
  }

  private void workUntilTheStop() throws Exception {
    working.countDown();
    stopping.await();
    work.call();
  }

  private void cleanUp() throws IOException {
    if (shutDownThrows) {
      throw new IOException("still open");
    }
    shutDown.set(true);
  }

  private ResourceAgent atWork(boolean periodic) throws Exception {
    return atWork(periodic ? new Periodic() : new Loop());
  }

  private ResourceAgent atWork(Service service) throws Exception {
    service.addListener(
        new Service.Listener() {
          @Override
          public void stopping(Service.State from) {
            stopping.countDown();
          }
        },
        Runnable::run);
    ResourceAgent agent = GuavaResource.of("feed", _ -> service).build().newAgent();
    agent.start(activation);
    working.await();
    return agent;
  }

  @ParameterizedTest(name = "periodic: {0}")
  @ValueSource(booleans = {false, true})
  void anExceptionOfTheWorkIsNoFailedStop(boolean periodic) throws Exception {
    atWork(periodic).stop();

    assertThat(shutDown).isTrue();
  }

  @ParameterizedTest(name = "periodic: {0}")
  @ValueSource(booleans = {false, true})
  void anExceptionOfTheWorkThatSuppressesAnotherIsNoFailedStop(boolean periodic) throws Exception {
    work =
        () -> {
          IOException failure = new IOException("cannot write");
          failure.addSuppressed(new IOException("cannot close"));
          throw failure;
        };

    atWork(periodic).stop();

    assertThat(shutDown).isTrue();
  }

  @ParameterizedTest(name = "periodic: {0}")
  @ValueSource(booleans = {false, true})
  void anExceptionOfShutDownFailsTheStop(boolean periodic) throws Exception {
    work = () -> true;
    shutDownThrows = true;

    assertThatThrownBy(atWork(periodic)::stop).hasRootCauseMessage("still open");
  }

  @ParameterizedTest(name = "periodic: {0}")
  @ValueSource(booleans = {false, true})
  void anExceptionOfShutDownAfterOneOfTheWorkFailsEachStop(boolean periodic) throws Exception {
    shutDownThrows = true;
    ResourceAgent agent = atWork(periodic);

    assertThatThrownBy(agent::stop).hasRootCauseMessage("still open");
    assertThatThrownBy(agent::stop).hasRootCauseMessage("still open");
  }

  @Test
  void aShutDownThatGuavaCannotLogStillFailsTheStop() throws Exception {
    shutDownThrows = true;
    Logger log = Logger.getLogger(AbstractScheduledService.class.getName());
    log.setLevel(Level.SEVERE);
    try {
      assertThatThrownBy(atWork(new Periodic())::stop).isInstanceOf(Exception.class);
    } finally {
      log.setLevel(null);
    }
  }

  @Test
  void anExceptionOfTriggerShutdownFailsTheStop() throws Exception {
    Service service =
        new Loop() {
          @Override
          protected void triggerShutdown() {
            throw new IllegalStateException("still reading");
          }
        };

    assertThatThrownBy(atWork(service)::stop).hasRootCauseMessage("still reading");
  }
}
