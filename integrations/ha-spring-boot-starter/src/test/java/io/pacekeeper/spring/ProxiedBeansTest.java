package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.runtime.annotation.AnnotatedResource;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.AopContext;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.config.TaskManagementConfigUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Behind a proxy, the node calls the real method with its advice, and waits for it. */
@Timeout(30)
class ProxiedBeansTest {
  private static final List<String> CALLS = new CopyOnWriteArrayList<>();

  @RegisterExtension final Contexts contexts = new Contexts();

  @BeforeEach
  void forget() {
    CALLS.clear();
  }

  private static void called(String method) {
    boolean transaction = TransactionSynchronizationManager.isActualTransactionActive();
    CALLS.add(method + (transaction ? " in a transaction" : ""));
  }

  private void startAndStop() throws Exception {
    ResourceAgent agent = contexts.agent();
    agent.start(null);
    agent.stop();
  }

  static class Database {
    @Bean
    PlatformTransactionManager transactions() {
      JdbcDataSource source = new JdbcDataSource();
      source.setURL("jdbc:h2:mem:");
      return new DataSourceTransactionManager(source);
    }
  }

  @EnableTransactionManagement(proxyTargetClass = true)
  static class SubclassProxies extends Database {}

  @EnableTransactionManagement
  static class InterfaceProxies extends Database {}

  /** Its executor never gets to a task. */
  @EnableAsync
  static class BusyExecutor {
    @Bean
    Executor taskExecutor() {
      return task -> {};
    }
  }

  public interface Books {
    void open();
  }

  /** Only one method is in the interface, and the other is final. */
  @HaResource("ledger")
  static class Ledger implements Books {
    private String state = "closed";

    @Start
    @Transactional
    @Override
    public void open() {
      state = "open";
      called("start");
    }

    @Stop
    @Transactional
    public final void end() {
      called("stop of what is " + state);
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {SubclassProxies.class, InterfaceProxies.class})
  void everyMethodRunsOnTheBeanAndHasItsTransaction(Class<?> proxies) throws Exception {
    Object bean = contexts.start(proxies, Ledger.class).getBean(Books.class);
    assertThat(AopUtils.isJdkDynamicProxy(bean)).isEqualTo(proxies == InterfaceProxies.class);

    startAndStop();

    assertThat(CALLS)
        .containsExactly("start in a transaction", "stop of what is open in a transaction");
    assertThat(contexts.warnings()).isEmpty();
  }

  static class DeclaredByItsInterface {
    @Bean
    Books books() {
      return new Ledger();
    }
  }

  @Test
  void aBeanIsFoundThoughOnlyItsInterfaceShows() throws Exception {
    contexts.start(InterfaceProxies.class, DeclaredByItsInterface.class);

    startAndStop();

    assertThat(CALLS).hasSize(2).allMatch(call -> call.endsWith("in a transaction"));
  }

  @HaResource("ledger")
  public interface Service<A> {
    @Start
    @Transactional
    void begin(A given);

    @Stop
    @Transactional
    default void end() {
      called("stop");
    }
  }

  static class Implementation implements Service<Activation> {
    @Override
    public void begin(Activation given) {
      called("start");
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {SubclassProxies.class, InterfaceProxies.class})
  void genericAndDefaultMethodsOfAnInterfaceHaveTheirAdvice(Class<?> proxies) throws Exception {
    contexts.start(proxies, Implementation.class);

    startAndStop();

    assertThat(CALLS).containsExactly("start in a transaction", "stop in a transaction");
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

  @Async
  @HaResource("worker")
  static class AsyncClass {
    @Start
    public void begin() {
      called("start");
    }

    @Stop
    @Transactional
    public void end() {
      called("stop");
    }
  }

  @Test
  @Timeout(15)
  void asyncIsLeftOutAndOtherAdviceStays() throws Exception {
    contexts.start(BusyExecutor.class, SubclassProxies.class, AsyncClass.class);

    startAndStop();

    assertThat(CALLS).containsExactly("start", "stop in a transaction");
    assertThat(contexts.warnings())
        .hasSize(2)
        .contains(
            "AsyncClass.end() has @Stop, so the node calls it without @Async and waits for it: put"
                + " @Async on other methods only");
  }

  static class AsyncStart extends Worker {
    @Async
    @Override
    public void begin() {}
  }

  @Test
  void aStartThatAsksForAsyncIsRefused() {
    assertThat(contexts.refusal(BusyExecutor.class, AsyncStart.class))
        .startsWith("Worker.begin() has @Start and @Async, so it could still run after the stop");
  }

  static class Weaving {
    @Bean(TaskManagementConfigUtils.ASYNC_EXECUTION_ASPECT_BEAN_NAME)
    Object aspect() {
      return "stands for the aspect of @EnableAsync(mode = ASPECTJ)";
    }
  }

  @Test
  void asyncThatIsWovenIntoTheMethodIsRefused() {
    assertThat(contexts.refusal(Weaving.class, AsyncClass.class))
        .startsWith("AsyncClass.begin() has @Start, but with @Async and AspectJ");
  }

  @EnableCaching
  static class Caches {
    @Bean
    CacheManager caches() {
      return new ConcurrentMapCacheManager();
    }
  }

  static class CachedStop extends Worker {
    @Cacheable("all")
    @Override
    public void end() {}
  }

  static class CachedMonitor extends Worker {
    @CacheEvict(cacheNames = "all", allEntries = true)
    @Override
    public void end() {}

    @Cacheable("all")
    @Override
    public boolean well() {
      return true;
    }
  }

  @Test
  void aCachedStopIsRefusedAndACachedMonitorGetsWarnings() throws Exception {
    assertThat(contexts.refusal(Caches.class, CachedStop.class))
        .startsWith("Worker.end() has @Stop, but with @Cacheable it does not run every time");

    contexts.start(Caches.class, CachedMonitor.class);
    ResourceAgent agent = contexts.agent();
    for (int i = 0; i < 3; i++) {
      assertThat(agent.monitor()).isTrue();
    }
    assertThat(contexts.warnings())
        .satisfiesExactly(
            first ->
                assertThat(first).startsWith("Worker.well() has @Monitor, but with @Cacheable"),
            second -> assertThat(second).contains("its advice has answered in its place"));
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
        Running.of(
            () -> {
              agent.stop();
              return CALLS.add("returned");
            });
    MethodInvocation call = postponed.take();
    Running.of(
        () -> {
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
        Running.of(
            () -> {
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

  @Test
  void anOpaqueProxyIsCalledAsItIsOrRefused() throws Exception {
    Consumer<ProxyFactory> opaque =
        factory -> {
          factory.setOpaque(true);
          factory.addAdvice(naming("advice"));
        };
    agentOf(proxy(new Worker(), opaque)).stop();
    assertThat(CALLS).containsExactly("advice", "stop");

    assertThatThrownBy(() -> agentOf(proxy(new Ledger(), opaque)))
        .rootCause()
        .hasMessageContaining("end() has @Stop, but it is final");
  }

  @Test
  void withoutTheStarterAProxyThatCouldRunTwiceIsRefused() {
    assertThatThrownBy(() -> AnnotatedResource.of(advised(new Ledger(), naming(""))))
        .hasMessageContaining("end() has @Stop, but it is final");
    assertThatThrownBy(() -> AnnotatedResource.of(advised(new AsyncClass(), naming(""))))
        .hasMessageContaining("begin() has @Start, but with @Async");
    assertThatThrownBy(() -> AnnotatedResource.of(advised(new CachedStop(), naming(""))))
        .hasMessageContaining("end() has @Stop, but with @Cacheable");
    assertThatThrownBy(
            () -> AnnotatedResource.of(new ProxyFactory(new Implementation()).getProxy()))
        .isInstanceOf(IllegalArgumentException.class);

    AnnotatedResource.of(advised(new CachedMonitor(), naming("")));
    assertThat(contexts.warnings()).singleElement().asString().contains("@Monitor, but with");
  }
}
