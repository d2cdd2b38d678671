package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Monitor;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.StartAfter;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.runtime.annotation.AnnotatedResource;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactoryBean;
import org.springframework.aop.target.LazyInitTargetSource;
import org.springframework.aop.target.PrototypeTargetSource;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.context.support.SimpleThreadScope;
import org.springframework.web.context.request.RequestScope;

/** However a bean is declared, one object is started and stopped, or the log says why not. */
class BeanKindsTest {
  private static final List<String> CALLS = new ArrayList<>();

  @RegisterExtension final Contexts contexts = new Contexts();

  @BeforeEach
  void forget() {
    CALLS.clear();
  }

  @HaResource("worker")
  static class Worker implements Runnable {
    private boolean started;

    @Start
    @Override
    public void run() {
      CALLS.add(started ? "start again" : "start");
      started = true;
    }

    @Stop
    public void end() {
      CALLS.add(started ? "stop" : "stop of another object");
    }
  }

  @Lazy
  static class LazyBean extends Worker {}

  @Scope(proxyMode = ScopedProxyMode.TARGET_CLASS)
  static class ScopedSingleton extends Worker {}

  static class Factory implements FactoryBean<Worker> {
    @Override
    public Worker getObject() {
      return new Worker();
    }

    @Override
    public Class<?> getObjectType() {
      return Worker.class;
    }
  }

  static class AnnotatedFactory extends Worker implements FactoryBean<String> {
    @Override
    public String getObject() {
      return "product";
    }

    @Override
    public Class<?> getObjectType() {
      return String.class;
    }
  }

  static class LazyProxy {
    @Bean
    @Lazy
    Worker worker() {
      return new Worker();
    }

    @Bean
    LazyInitTargetSource source() {
      LazyInitTargetSource source = new LazyInitTargetSource();
      source.setTargetBeanName("worker");
      return source;
    }

    @Bean
    ProxyFactoryBean proxy(LazyInitTargetSource source) {
      ProxyFactoryBean proxy = new ProxyFactoryBean();
      proxy.setProxyTargetClass(true);
      proxy.setTargetSource(source);
      return proxy;
    }
  }

  private void startAndStop() throws Exception {
    ResourceAgent agent = contexts.agent();
    agent.start(null);
    agent.stop();
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        LazyBean.class,
        ScopedSingleton.class,
        Factory.class,
        AnnotatedFactory.class,
        LazyProxy.class
      })
  void aBeanWithOneObjectIsOneResource(Class<?> bean) throws Exception {
    contexts.start(bean);

    startAndStop();

    assertThat(CALLS).containsExactly("start", "stop");
    assertThat(contexts.warnings()).isEmpty();
  }

  static class ProxyAndTarget {
    @Bean
    Worker worker() {
      return new Worker();
    }

    @Bean
    ProxyFactoryBean proxy(Worker worker) {
      ProxyFactoryBean proxy = new ProxyFactoryBean();
      proxy.setProxyTargetClass(true);
      proxy.setTarget(worker);
      proxy.addAdvice(
          (MethodInterceptor)
              call -> {
                CALLS.add("advice");
                return call.proceed();
              });
      return proxy;
    }
  }

  @Test
  void aProxyAndItsTargetAreOneResourceWithTheAdvice() throws Exception {
    contexts.start(ProxyAndTarget.class);

    startAndStop();

    assertThat(CALLS).containsExactly("advice", "start", "advice", "stop");
  }

  @Scope("prototype")
  static class Prototype extends Worker {}

  @Scope(value = "prototype", proxyMode = ScopedProxyMode.TARGET_CLASS)
  static class PrototypeBehindASubclass extends Worker {}

  @Scope(value = "prototype", proxyMode = ScopedProxyMode.INTERFACES)
  static class PrototypeBehindAnInterface extends Worker {}

  static class ObjectForEachCall {
    @Bean
    @Scope("prototype")
    Worker worker() {
      return new Worker();
    }

    @Bean
    PrototypeTargetSource source() {
      PrototypeTargetSource source = new PrototypeTargetSource();
      source.setTargetBeanName("worker");
      return source;
    }

    @Bean
    ProxyFactoryBean proxy(PrototypeTargetSource source) {
      ProxyFactoryBean proxy = new ProxyFactoryBean();
      proxy.setProxyTargetClass(true);
      proxy.setTargetSource(source);
      return proxy;
    }
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        Prototype.class,
        PrototypeBehindASubclass.class,
        PrototypeBehindAnInterface.class,
        ObjectForEachCall.class
      })
  void ofABeanWithSeveralObjectsTheNodeKeepsOne(Class<?> bean) throws Exception {
    contexts.start(bean);

    startAndStop();
    startAndStop();

    assertThat(CALLS).containsExactly("start", "stop", "start again", "stop");
    assertThat(contexts.warnings()).singleElement().asString().contains("has several objects");
  }

  @Test
  void withoutTheStarterAScopedProxyIsRefused() {
    Object proxy = contexts.start(PrototypeBehindASubclass.class).getBean(Worker.class);

    assertThatThrownBy(() -> AnnotatedResource.of(proxy))
        .hasMessageContaining("run() has @Start, but Spring's scoped proxy can send each call");
  }

  /** Like Spring Cloud's refresh scope, it destroys its beans on request. */
  static class Refreshable extends SimpleThreadScope {
    private final Map<String, Runnable> destructions = new HashMap<>();
    boolean broken;

    @Override
    public Object get(String name, ObjectFactory<?> objects) {
      if (broken) {
        throw new IllegalArgumentException("a wrong property");
      }
      return super.get(name, objects);
    }

    @Override
    public void registerDestructionCallback(String name, Runnable callback) {
      destructions.put(name, callback);
    }

    void refresh() {
      destructions.keySet().forEach(this::remove);
      destructions.values().forEach(Runnable::run);
      destructions.clear();
    }
  }

  @Scope(value = "refresh", proxyMode = ScopedProxyMode.TARGET_CLASS)
  static class Refreshed extends Worker {}

  private Refreshable startRefreshed() {
    Refreshable scope = new Refreshable();
    contexts.start(context -> {
      context.getBeanFactory().registerScope("refresh", scope);
      context.register(Refreshed.class);
    });
    return scope;
  }

  private static Activation activation() {
    return (Activation)
        Proxy.newProxyInstance(
            Activation.class.getClassLoader(),
            new Class<?>[] {Activation.class},
            (proxy, method, arguments) -> CALLS.add(method.getName() + ": " + arguments[0]));
  }

  @Test
  void aRefreshStopsTheOldObjectAndStartsTheNewOne() throws Exception {
    Refreshable scope = startRefreshed();
    ResourceAgent first = contexts.agent();
    first.start(activation());

    scope.refresh();
    first.stop();
    ResourceAgent second = contexts.agent();
    second.start(activation());
    second.stop();
    scope.refresh();

    assertThat(CALLS)
        .containsExactly("start", "failed: Spring has destroyed the bean", "stop", "start", "stop");
    assertThat(contexts.warnings()).singleElement().asString().contains("the scope 'refresh'");
  }

  @Test
  void aBeanThatCannotBeCreatedFailsTheStartButNotTheStop() throws Exception {
    startRefreshed().broken = true;
    ResourceAgent agent = contexts.agent();

    assertThatThrownBy(() -> agent.start(null)).hasMessageContaining("a wrong property");
    agent.stop();
  }

  static class PerRequest {
    @Bean
    @Scope(value = "request", proxyMode = ScopedProxyMode.TARGET_CLASS)
    Worker worker() {
      return new Worker();
    }
  }

  @Test
  void aBeanThatExistsOnlyDuringARequestIsRefused() {
    assertThatThrownBy(() ->
            contexts.start(context -> {
              context.getBeanFactory().registerScope("request", new RequestScope());
              context.register(PerRequest.class);
            }))
        .cause()
        .hasMessage(
            "the bean worker has @HaResource, but it exists only within its scope 'request': make"
                + " it a singleton");
  }

  interface Checked {
    @Monitor(interval = "1s")
    @Monitor(interval = "1h")
    default void check() {}
  }

  @StartAfter("database")
  static class Forgotten implements Checked {
    @Start
    public void begin() {}
  }

  @Lazy
  static class ForgottenAndLazy implements Checked {}

  @Test
  void annotatedBeansWithoutHaResourceAreNamed() {
    contexts.start(Forgotten.class, ForgottenAndLazy.class);

    assertThat(contexts.warnings())
        .containsExactly(
            "Forgotten has @Monitor, @Start, @StartAfter, but the cluster does not run it: put"
                + " @HaResource on the class",
            "ForgottenAndLazy has @Monitor, but the cluster does not run it: put @HaResource on"
                + " the class");
  }

  static class Hidden {
    @Bean
    @Lazy
    Runnable worker() {
      return new Worker();
    }
  }

  @Test
  void aResourceThatALazyBeanHidesIsNamedAtTheStartAndOnlyThen() {
    var context = contexts.start(Hidden.class);
    assertThat(contexts.warnings()).singleElement().asString().startsWith("Worker has @HaResource");

    context.getBean("worker");

    assertThat(contexts.warnings()).hasSize(1);
  }

  @Test
  void aResourceThatShowsItsClassTooLateIsNamed() {
    contexts
        .start(context ->
            context.registerBean(
                "worker", Runnable.class, Worker::new, bean -> bean.setLazyInit(true)))
        .getBean("worker");

    assertThat(contexts.resources()).isEmpty();
    assertThat(contexts.warnings())
        .singleElement()
        .asString()
        .startsWith("Worker has @HaResource, but no bean showed that class when the node started");
  }

  @Test
  void aResourceOfAParentContextWithoutANodeIsNamed() {
    try (var parent = new AnnotationConfigApplicationContext(Worker.class)) {
      contexts.start(context -> context.setParent(parent));
    }

    assertThat(contexts.warnings()).singleElement().asString().contains("it is in a parent");
  }

  @Test
  void aStarterThatIsTurnedOffNamesWhatItDoesNotRun() {
    contexts.start(context -> {
      TestPropertyValues.of("pacekeeper.enabled=false").applyTo(context);
      context.registerBean("worker", Worker.class);
    });

    assertThat(contexts.lines(Level.INFO))
        .contains("pacekeeper.enabled is false, so the starter does not run the beans [worker]");
  }
}
