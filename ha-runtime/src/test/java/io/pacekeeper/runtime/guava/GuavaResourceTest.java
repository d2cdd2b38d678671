package io.pacekeeper.runtime.guava;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.util.concurrent.AbstractIdleService;
import com.google.common.util.concurrent.AbstractService;
import com.google.common.util.concurrent.Service;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ResourceAgent;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class GuavaResourceTest {
  private final List<Object> failures = new CopyOnWriteArrayList<>();
  private final Activation activation =
      (Activation)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {Activation.class},
              (proxy, method, arguments) -> failures.add(arguments[0]));
  private final Manual service = new Manual();
  private final ResourceAgent agent = agentOf(service);

  private static ResourceAgent agentOf(Service service) {
    return GuavaResource.of("feed", _ -> service).build().newAgent();
  }

  private static final class Manual extends AbstractService {
    Runnable starts = this::notifyStarted;
    Runnable stops = this::end;

    @Override
    protected void doStart() {
      starts.run();
    }

    @Override
    protected void doStop() {
      stops.run();
    }

    void end() {
      notifyStopped();
    }

    void crash() {
      notifyFailed(new IOException("planted"));
    }
  }

  @Test
  void operationsWaitForTheThreadsOfTheService() throws Exception {
    Service idle =
        new AbstractIdleService() {
          @Override
          protected void startUp() {}

          @Override
          protected void shutDown() {}
        };
    ResourceAgent own = agentOf(idle);
    own.start(activation);
    assertThat(own.monitor()).isTrue();
    assertThat(failures).isEmpty();
    own.stop();
    assertThat(idle.state()).isEqualTo(Service.State.TERMINATED);
  }

  @Test
  void aServiceThatFailsWhileItStopsHasNotStopped() throws Exception {
    service.stops = service::crash;
    agent.start(activation);
    assertThatThrownBy(agent::stop).hasRootCauseMessage("planted");
  }

  @Test
  void aTimeoutEndsTheWaitForAStartAndForAStop() {
    service.starts = Thread.currentThread()::interrupt;
    assertThatThrownBy(() -> agent.start(activation)).isInstanceOf(InterruptedException.class);
    Thread.currentThread().interrupt();
    assertThatThrownBy(agent::stop).isInstanceOf(InterruptedException.class);
  }

  @Test
  void aFailedStartLeavesNothingToStop() throws Exception {
    service.starts = service::crash;
    assertThatThrownBy(() -> agent.start(activation)).hasRootCauseMessage("planted");
    agent.stop();
  }

  @Test
  void aFailureIsReportedAtOnce() throws Exception {
    agent.start(activation);
    service.crash();
    assertThat(failures).containsExactly("it threw java.io.IOException: planted");
    agent.stop();
  }

  @Test
  void aServiceThatEndsHasFailedAndCannotBeUsedAgain() throws Exception {
    agent.start(activation);
    service.end();
    assertThat(failures).containsExactly("it ended before it was stopped");
    ResourceAgent next = agentOf(service);
    assertThatThrownBy(() -> next.start(activation)).hasMessageContaining("create a new service");
    next.stop();
  }

  @Test
  void aServiceThatRunsAlreadyIsRefusedAndStopped() throws Exception {
    service.startAsync();
    assertThatThrownBy(() -> agent.start(activation)).hasMessageContaining("do not start it");
    agent.stop();
    assertThat(service.isRunning()).isFalse();
  }
}
