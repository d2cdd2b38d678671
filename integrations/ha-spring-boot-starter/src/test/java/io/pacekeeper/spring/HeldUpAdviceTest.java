package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.annotation.Demote;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.MigrateFrom;
import io.pacekeeper.api.annotation.MigrateTo;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Promotable;
import io.pacekeeper.api.annotation.Promote;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.function.Executable;
import org.springframework.aop.framework.ProxyFactory;

/** Advice that waits for a database holds up no stop, even if it ignores an interrupt. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HeldUpAdviceTest {
  @RegisterExtension final Contexts contexts = new Contexts();

  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Boolean> waits = new CompletableFuture<>();
  private final CompletableFuture<Boolean> databaseIsBack = new CompletableFuture<>();
  private final CompletableFuture<Boolean> adviceHasEnded = new CompletableFuture<>();
  private volatile Duration untilForcedStop = Duration.ofSeconds(10);
  private volatile Duration stopTimeLeft = Duration.ofMinutes(1);

  private final Activation activation =
      (Activation)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {Activation.class},
              (proxy, method, arguments) ->
                  switch (method.getName()) {
                    case "untilForcedStop" -> untilForcedStop;
                    case "stopTimeLeft" -> Optional.of(stopTimeLeft);
                    case "withLogContext" -> arguments[0];
                    default -> throw new UnsupportedOperationException(method.getName());
                  });

  class Service {
    @Start
    public void start() {
      calls.add("start");
    }

    @Stop
    public void stop() {
      calls.add("stop");
    }

    @Monitor(interval = "1s")
    public void monitor() {
      calls.add("monitor");
    }
  }

  @HaResource("ledger")
  @Promotable
  class Ledger extends Service {
    @Promote
    public void promote() {
      calls.add("promote");
    }

    @Demote
    public void demote() {
      calls.add("demote");
    }
  }

  @HaResource("cache")
  class Cache extends Service {
    @MigrateTo
    public byte[] handOver() {
      calls.add("handOver");
      return new byte[0];
    }

    @MigrateFrom
    public void takeOver(byte[] state) {}
  }

  @AfterEach
  void letGo() {
    databaseIsBack.complete(true);
  }

  private ResourceAgent advised(Service service, String method, MethodInterceptor advice) {
    ProxyFactory factory = new ProxyFactory(service);
    factory.setProxyTargetClass(true);
    MethodInterceptor ofMethod =
        call -> call.getMethod().getName().equals(method) ? advice.invoke(call) : call.proceed();
    factory.addAdvice(ofMethod);
    contexts.start(
        context -> context.getBeanFactory().registerSingleton("service", factory.getProxy()));
    return contexts.agent();
  }

  private ResourceAgent heldUpIn(String method, Service service) {
    return advised(
        service,
        method,
        call -> {
          waits.complete(true);
          databaseIsBack.join();
          try {
            calls.add("advice");
            return call.proceed();
          } finally {
            adviceHasEnded.complete(true);
          }
        });
  }

  private void endTheLease() {
    untilForcedStop = Duration.ZERO;
    stopTimeLeft = Duration.ofMillis(200);
  }

  private void letTheAdviceGoOn() {
    databaseIsBack.complete(true);
    adviceHasEnded.join();
  }

  private void assertEndsAtItsInterrupt(Executable operation) {
    Thread caller = Thread.currentThread();
    var _ = waits.thenRun(caller::interrupt);
    assertThatThrownBy(operation::execute).hasMessageContaining("did not call it in time");
    assertThat(Thread.interrupted()).isTrue();
  }

  @Test
  void aStopRunsOnceWithoutItsAdviceWhenTheLeaseEnds() throws Exception {
    ResourceAgent agent = heldUpIn("stop", new Ledger());
    agent.start(activation);
    var _ = waits.thenRun(this::endTheLease);

    assertTimeout(Duration.ofSeconds(5), agent::stop);
    letTheAdviceGoOn();

    assertThat(calls).containsExactly("start", "stop", "advice");
    assertThat(contexts.warnings())
        .singleElement()
        .asString()
        .contains("stop() has @Stop, and runs without its advice");
  }

  @Test
  void aDemotionRunsOnceWithoutItsAdviceBeforeItsTimeout() throws Exception {
    ResourceAgent agent = heldUpIn("demote", new Ledger());
    agent.start(activation);
    agent.promote(activation);
    stopTimeLeft = Duration.ofMillis(50);

    assertTimeout(Duration.ofSeconds(5), agent::demote);
    letTheAdviceGoOn();

    assertThat(calls).containsExactly("start", "promote", "demote", "advice");
  }

  @Test
  void aStopThatHasTimeWaitsForItsAdvice() throws Exception {
    ResourceAgent agent = heldUpIn("stop", new Ledger());
    agent.start(activation);
    CompletableFuture<Void> waited =
        waits.thenRunAsync(() -> {
          await().during(Duration.ofMillis(200)).until(() -> !calls.contains("stop"));
          databaseIsBack.complete(true);
        });

    agent.stop();
    waited.join();

    assertThat(calls).containsExactly("start", "advice", "stop");
    assertThat(contexts.warnings()).isEmpty();
  }

  @Test
  void aStopRunsWithoutAdviceThatFailsBeforeIt() throws Exception {
    ResourceAgent agent =
        advised(
            new Ledger(),
            "stop",
            call -> {
              throw new IllegalStateException("no connection");
            });
    agent.start(activation);

    agent.stop();

    assertThat(calls).containsExactly("start", "stop");
  }

  @Test
  void withoutAThreadForItsAdviceAStopStillRuns() throws Exception {
    ResourceAgent agent = heldUpIn("stop", new Ledger());
    agent.start(activation);
    var noThreads =
        new InheritableThreadLocal<Boolean>() {
          @Override
          protected Boolean childValue(Boolean unused) {
            throw new OutOfMemoryError("unable to create native thread");
          }
        };
    noThreads.set(true);
    try {
      agent.stop();
    } finally {
      noThreads.remove();
    }

    assertThat(calls).containsExactly("start", "stop");
  }

  @Test
  void aStopWhoseAdviceFailsAfterItHasFailedAndDoesNotRunAgain() throws Exception {
    ResourceAgent agent =
        advised(
            new Ledger(),
            "stop",
            call -> {
              call.proceed();
              throw new IllegalStateException("no commit");
            });
    agent.start(activation);

    assertThatThrownBy(agent::stop).hasMessage("no commit");
    assertThat(calls).containsExactly("start", "stop");
  }

  @Test
  void aStartThatNeverReachedItsMethodNeedsNoStopAndNeverRuns() throws Exception {
    ResourceAgent agent = heldUpIn("start", new Ledger());

    assertEndsAtItsInterrupt(() -> agent.start(activation));
    agent.stop();
    letTheAdviceGoOn();

    assertThat(calls).containsExactly("advice");
  }

  @Test
  void aPromotionThatNeverReachedItsMethodNeedsNoDemotion() throws Exception {
    ResourceAgent agent = heldUpIn("promote", new Ledger());
    agent.start(activation);

    assertEndsAtItsInterrupt(() -> agent.promote(activation));
    agent.demote();
    agent.stop();
    letTheAdviceGoOn();

    assertThat(calls).containsExactly("start", "stop", "advice");
  }

  @Test
  void aMonitorMakesWayForTheStopAndDoesNotRunAfterIt() throws Exception {
    ResourceAgent agent = heldUpIn("monitor", new Ledger());
    agent.start(activation);

    assertEndsAtItsInterrupt(agent::monitor);
    agent.stop();
    letTheAdviceGoOn();

    assertThat(calls).containsExactly("start", "stop", "advice");
  }

  @Test
  void aHandoverIsGivenUpWhenTheLeaseEnds() throws Exception {
    ResourceAgent agent = heldUpIn("handOver", new Cache());
    agent.start(activation);
    var _ = waits.thenRun(this::endTheLease);

    assertThatThrownBy(agent::migrateTo).hasMessageContaining("did not call it in time");
    letTheAdviceGoOn();

    assertThat(calls).containsExactly("start", "advice");
  }
}
