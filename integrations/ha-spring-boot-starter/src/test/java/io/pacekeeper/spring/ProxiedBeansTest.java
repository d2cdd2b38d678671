package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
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
}
