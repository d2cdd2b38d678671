package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.AopContext;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;

/** What counts is how the real method has ended, whatever an application's own advice does. */
@Timeout(30)
class OwnAdviceTest {
  private static final List<String> CALLS = new CopyOnWriteArrayList<>();

  @RegisterExtension final Contexts contexts = new Contexts();

  @BeforeEach
  void forget() {
    CALLS.clear();
  }

  private static void called(String method) {
    CALLS.add(method);
  }

  @HaResource("worker")
  static class Worker {
    @Start
    public void begin() throws Exception {
      called("start");
    }

    @Stop
    public void end() throws Exception {
      called("stop");
    }

    @Monitor(interval = "1s")
    public boolean well() {
      return false;
    }
  }

  private static Object proxy(Object target, Consumer<ProxyFactory> settings) {
    ProxyFactory factory = new ProxyFactory(target);
    factory.setProxyTargetClass(true);
    settings.accept(factory);
    return factory.getProxy();
  }

  private static Object advised(Object target, MethodInterceptor advice) {
    return proxy(target, factory -> factory.addAdvice(advice));
  }

  private ResourceAgent agentOf(Object bean) {
    contexts.start(context -> context.getBeanFactory().registerSingleton("worker", bean));
    return contexts.agent();
  }

  private static MethodInterceptor naming(String name) {
    return call -> {
      called(name);
      return call.proceed();
    };
  }

  @Test
  void theAdviceOfNestedProxiesRunsFromTheOutsideIn() throws Exception {
    agentOf(advised(advised(new Worker(), naming("inner")), naming("outer"))).stop();

    assertThat(CALLS).containsExactly("outer", "inner", "stop");
  }

  @Test
  void anExposedProxyIsThereDuringTheCall() throws Exception {
    MethodInterceptor asking =
        call -> {
          called("proxy: " + AopUtils.isAopProxy(AopContext.currentProxy()));
          return call.proceed();
        };
    Consumer<ProxyFactory> settings =
        factory -> {
          factory.setExposeProxy(true);
          factory.addAdvice(asking);
        };

    agentOf(proxy(new Worker(), settings)).stop();

    assertThat(CALLS).containsExactly("proxy: true", "stop");
    assertThatThrownBy(AopContext::currentProxy).isInstanceOf(IllegalStateException.class);
  }

  static class FailsOnce extends Worker {
    @Override
    public void end() throws IOException {
      called("stop");
      if (CALLS.size() == 1) {
        throw new IOException("still busy");
      }
    }
  }

  @Test
  void aStopHasFailedThoughAdviceSwallowsItsException() {
    MethodInterceptor swallowing =
        call -> {
          try {
            return call.proceed();
          } catch (IOException e) {
            return null;
          }
        };

    assertThatThrownBy(agentOf(advised(new FailsOnce(), swallowing))::stop)
        .isInstanceOf(IOException.class);
  }

  @Test
  void theLastAttemptOfARetryCounts() throws Exception {
    MethodInterceptor retrying =
        call -> {
          try {
            return ((ProxyMethodInvocation) call).invocableClone().proceed();
          } catch (IOException e) {
            return call.proceed();
          }
        };

    agentOf(advised(new FailsOnce(), retrying)).stop();

    assertThat(CALLS).containsExactly("stop", "stop");
  }

  /** Advice that returns at once, and leaves the call to somebody else. */
  private final BlockingQueue<MethodInvocation> postponed = new LinkedBlockingQueue<>();

  private ResourceAgent postponing(Worker worker) {
    return agentOf(
        advised(
            worker,
            call -> {
              postponed.add(call);
              return null;
            }));
  }

  private record Running(Thread thread, FutureTask<Object> outcome) {
    static Running of(Callable<Object> work) {
      FutureTask<Object> outcome = new FutureTask<>(work);
      Thread thread = new Thread(outcome);
      thread.setDaemon(true);
      thread.start();
      return new Running(thread, outcome);
    }
  }

  @Test
  void aStopOnAnotherThreadIsWaitedForAndGetsTheInterruptOfATimeout() throws Exception {
    CountDownLatch mayEnd = new CountDownLatch(1);
    ResourceAgent agent =
        postponing(
            new Worker() {
              @Override
              public void end() throws InterruptedException {
                called("stopping");
                try {
                  mayEnd.await();
                } catch (InterruptedException e) {
                  called("interrupted");
                  mayEnd.await();
                }
              }
            });
    Running stop =
        Running.of(() -> {
          agent.stop();
          return CALLS.add("returned");
        });
    MethodInvocation call = postponed.take();
    Running.of(() -> {
      try {
        return call.proceed();
      } catch (Throwable e) {
        return e;
      }
    });
    await().until(() -> CALLS.contains("stopping"));

    stop.thread.interrupt();
    await().until(() -> CALLS.contains("interrupted"));
    assertThat(stop.outcome).isNotDone();
    mayEnd.countDown();
    stop.outcome.get();

    assertThat(CALLS).containsExactly("stopping", "interrupted", "returned");
  }

  @Test
  void aStartThatAdviceHasNotBegunByItsTimeoutFailsAndNeverRuns() throws Exception {
    ResourceAgent agent = postponing(new Worker());
    Running start =
        Running.of(() -> {
          agent.start(null);
          return null;
        });
    MethodInvocation late = postponed.take();

    start.thread.interrupt();

    assertThatThrownBy(start.outcome::get)
        .hasMessageContaining("begin() has @Start, but its advice did not call it");
    assertThatThrownBy(late::proceed).hasMessageContaining("too late");
    assertThat(CALLS).isEmpty();
  }

  private static final MethodInterceptor SWALLOWING =
      call -> {
        try {
          return call.proceed();
        } catch (IllegalStateException e) {
          return null;
        }
      };

  static class Broken extends Worker {
    @Override
    public boolean well() {
      throw new IllegalStateException("broken");
    }
  }

  @HaResource("worker")
  static class BrokenWithoutResult {
    @Start
    public void begin() {}

    @Stop
    public void end() {}

    @Monitor(interval = "1s")
    public void check() {
      throw new IllegalStateException("broken");
    }
  }

  static Stream<Object> brokenBeans() {
    return Stream.of(new Broken(), new BrokenWithoutResult());
  }

  @ParameterizedTest
  @MethodSource("brokenBeans")
  void aMonitorHasFailedThoughAdviceSwallowsItsException(Object bean) {
    assertThatThrownBy(agentOf(advised(bean, SWALLOWING))::monitor).hasMessage("broken");
  }

  @ParameterizedTest
  @CsvSource({"true,", "false,", "false, not a boolean"})
  void theResultOfAMonitorCountsThoughAdviceDropsIt(boolean healthy, String answer)
      throws Exception {
    Worker worker =
        new Worker() {
          @Override
          public boolean well() {
            return healthy;
          }
        };
    MethodInterceptor dropping =
        call -> {
          call.proceed();
          return answer;
        };

    assertThat(agentOf(advised(worker, dropping)).monitor()).isEqualTo(healthy);
  }

  @Test
  void aMonitorFailsIfNeitherItNorItsAdviceHasAnswered() {
    assertThatThrownBy(agentOf(advised(new Worker(), call -> null))::monitor)
        .hasMessageContaining("well() has @Monitor, but its advice has returned without a result");
  }

  @Test
  void adviceMayAnswerForAMonitorThatThrowsAndGetsAWarning() throws Exception {
    MethodInterceptor fallback = call -> SWALLOWING.invoke(call) == null;

    assertThat(agentOf(advised(new Broken(), fallback)).monitor()).isTrue();
    assertThat(contexts.warnings()).singleElement().asString().contains("answered in its place");
  }
}
