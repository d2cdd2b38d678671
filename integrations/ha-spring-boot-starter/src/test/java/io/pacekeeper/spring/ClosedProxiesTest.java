package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.runtime.annotation.AnnotatedResource;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.BeanUtils;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.Caching;
import org.springframework.scheduling.annotation.Async;

/** An opaque proxy, and one that a node gets without the starter, is called as it is or refused. */
class ClosedProxiesTest {
  @RegisterExtension final Contexts contexts = new Contexts();

  private final List<String> advised = new CopyOnWriteArrayList<>();

  private Object proxy(Class<?> type, boolean opaque) {
    ProxyFactory factory = new ProxyFactory(BeanUtils.instantiateClass(type));
    factory.setProxyTargetClass(true);
    factory.setOpaque(opaque);
    factory.addAdvice(
        (MethodInterceptor)
            call -> {
              advised.add(call.getMethod().getName());
              return call.proceed();
            });
    return factory.getProxy();
  }

  private ResourceAgent opaqueBean(Class<?> type) {
    Object bean = proxy(type, true);
    contexts.start(context -> context.getBeanFactory().registerSingleton("worker", bean));
    return contexts.agent();
  }

  private void assertRefused(Class<?> type, String reason) {
    assertThatThrownBy(() -> AnnotatedResource.of(proxy(type, false)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(reason);
    assertThatThrownBy(() -> opaqueBean(type)).rootCause().hasMessageContaining(reason);
  }

  @HaResource("worker")
  static class Worker {
    @Start
    public void begin(Activation activation) {}

    @Stop
    public void end() {}
  }

  static class FinalStop extends Worker {
    @Override
    public final void end() {}
  }

  @Test
  void aFinalMethodIsRefused() {
    assertRefused(FinalStop.class, "end() has @Stop, but it is final");
  }

  @Async
  static class AsyncClass extends Worker {}

  @Async
  static class AsyncBase {}

  @HaResource("worker")
  static class AsyncSuperclass extends AsyncBase {
    @Start
    public void begin() {}

    @Stop
    public void end() {}
  }

  @Async
  interface Background {}

  static class AsyncInterface extends Worker implements Background {}

  interface BeginsLater<A> {
    @Async
    void begin(A given);
  }

  static class AsyncInAGenericInterface extends Worker implements BeginsLater<Activation> {}

  @Async
  @Retention(RetentionPolicy.RUNTIME)
  @interface Later {}

  @Later
  @Retention(RetentionPolicy.RUNTIME)
  @interface MuchLater {}

  static class AsyncComposed extends Worker {
    @MuchLater
    @Override
    public void end() {}
  }

  static class AsyncInBetween extends AsyncComposed {
    @Override
    public void end() {}
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        AsyncClass.class,
        AsyncSuperclass.class,
        AsyncInterface.class,
        AsyncInAGenericInterface.class,
        AsyncComposed.class,
        AsyncInBetween.class
      })
  void asyncIsRefusedWhereverSpringFindsIt(Class<?> type) {
    assertRefused(type, "but with @Async it would return before it has run");
  }

  static class CachedStop extends Worker {
    @Cacheable("all")
    @Override
    public void end() {}
  }

  @Cacheable("all")
  @Retention(RetentionPolicy.RUNTIME)
  @interface Remembered {}

  interface EndsOnce {
    @Remembered
    void end();
  }

  static class CachedInAnInterface extends Worker implements EndsOnce {}

  static class CachedInAGroup extends Worker {
    @Caching(cacheable = @Cacheable("all"))
    @Override
    public void end() {}
  }

  @ParameterizedTest
  @ValueSource(classes = {CachedStop.class, CachedInAnInterface.class, CachedInAGroup.class})
  void cacheableIsRefusedWhereverSpringFindsIt(Class<?> type) {
    assertRefused(type, "end() has @Stop, but with @Cacheable");
  }

  static class Harmless extends Worker {
    @Caching(evict = @CacheEvict("all"))
    @Override
    public void end() {}

    @Async
    public void end(String order) {}
  }

  @Test
  void otherAnnotationsAndOtherMethodsDoNotCount() throws Exception {
    AnnotatedResource.of(proxy(Harmless.class, false)).newAgent().stop();
    opaqueBean(Harmless.class).stop();

    assertThat(advised).filteredOn("end"::equals).hasSize(2);
    assertThat(contexts.warnings()).isEmpty();
  }

  static class CachedMonitor extends Worker {
    @Monitor(interval = "1s")
    @Cacheable("all")
    public boolean well() {
      return true;
    }
  }

  @Test
  void aCachedMonitorOnlyGetsAWarning() {
    AnnotatedResource.of(proxy(CachedMonitor.class, false));

    assertThat(contexts.warnings()).singleElement().asString().contains("@Monitor, but with");
  }

  @HaResource("worker")
  public interface Service {
    @Start
    default void begin() {}

    @Stop
    default void end() {}
  }

  @Test
  void aProxyForInterfacesIsRefused() {
    assertThatThrownBy(() -> AnnotatedResource.of(new ProxyFactory(new Service() {}).getProxy()))
        .hasMessageContaining("set proxyTargetClass");
  }
}
