package io.pacekeeper.spring;

import static io.pacekeeper.spring.Contexts.WAIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.annotation.Clone;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Location;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Scope;
import org.springframework.core.OverridingClassLoader;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** A {@link SmartLifecycle} as a resource. */
class LifecycleAdapterTest {
  private static final String NAMED = "pacekeeper.resources.feed.beans=feed";
  private static final List<String> CALLS = new CopyOnWriteArrayList<>();

  @RegisterExtension final Contexts contexts = new Contexts();

  @BeforeEach
  void forget() {
    CALLS.clear();
  }

  @Component("feed")
  static class Eager implements SmartLifecycle {
    volatile boolean running;
    volatile Consumer<Runnable> stops = this::stopAtOnce;
    int phase = Integer.MIN_VALUE;

    @Override
    public void start() {
      CALLS.add("start " + phase);
      running = true;
    }

    @Override
    public void stop() {
      CALLS.add("stop " + phase);
      running = false;
    }

    @Override
    public void stop(Runnable callback) {
      stops.accept(callback);
    }

    void stopAtOnce(Runnable callback) {
      stop();
      callback.run();
    }

    @Override
    public boolean isRunning() {
      return running;
    }

    @Override
    public int getPhase() {
      return phase;
    }
  }

  @Component("feed")
  static class Feed extends Eager {
    private boolean autoStartup = true;

    static Feed inPhase(int phase) {
      Feed feed = new Feed();
      feed.phase = phase;
      return feed;
    }

    public void setAutoStartup(boolean value) {
      autoStartup = value;
    }

    @Override
    public boolean isAutoStartup() {
      return autoStartup;
    }
  }

  @HaResource(value = "feed", stickiness = 7, group = "shop")
  @Location(node = "node2", score = 5)
  @Lazy
  static class Annotated extends Feed {}

  private ResourceAgent started() throws Exception {
    ResourceAgent agent = contexts.agent();
    agent.start(null);
    return agent;
  }

  @Test
  void oneAnnotationDeclaresItWithItsConstraints() throws Exception {
    Feed feed =
        contexts
            .with("pacekeeper.resources.feed.stop-timeout=3s")
            .start(Annotated.class)
            .getBean(Feed.class);
    ResourceDefinition definition = contexts.resources().get(0).definition();
    assertThat(definition.stickiness()).isEqualTo(7);
    assertThat(definition.group()).isNotNull();
    assertThat(definition.locations()).hasSize(1);
    assertThat(definition.monitors()).hasSize(1);
    assertThat(definition.stop().timeout()).hasSeconds(3);
    assertThat(CALLS).isEmpty();

    ResourceAgent agent = started();
    assertThat(agent.monitor()).isTrue();
    feed.running = false;
    assertThatThrownBy(agent::monitor).hasMessageEndingWith("does not run any more");
    agent.stop();
    assertThat(CALLS).hasSize(2);
    assertThat(contexts.warnings()).isEmpty();
  }

  @Test
  void aProxyDoesNotHideTheAnnotation() throws Exception {
    contexts.start(context ->
        context.registerBean(
            SmartLifecycle.class,
            () -> (SmartLifecycle) new ProxyFactory(new Annotated()).getProxy()));
    assertThat(CALLS).isEmpty();
    assertThat(started().monitor()).isTrue();
  }

  @Test
  void beansFromTheEnvironmentStartByPhaseAndStopInReverse() throws Exception {
    contexts.start(context -> {
      context
          .getEnvironment()
          .getPropertySources()
          .addFirst(
              new SystemEnvironmentPropertySource(
                  "test-systemEnvironment",
                  Map.of("PACEKEEPER_RESOURCES_FEED_BEANS", "late,early")));
      context.registerBean("late", Feed.class, () -> Feed.inPhase(2));
      context.registerBean("early", Feed.class, () -> Feed.inPhase(1));
    });
    started().stop();
    assertThat(CALLS).containsExactly("start 1", "start 2", "stop 2", "stop 1");
  }

  @Test
  void aStopWaitsForTheCallbackAlsoWhenItIsTriedAgain() throws Exception {
    Feed feed = contexts.with(NAMED).start(Feed.class).getBean(Feed.class);
    AtomicReference<Runnable> callback = new AtomicReference<>();
    feed.stops =
        given -> {
          feed.stop();
          callback.set(given);
        };
    ResourceAgent agent = started();

    contexts.assertStopWaits(agent, "the bean feed has not called the callback of its stop");
    contexts.assertStopWaits(agent, "has not called the callback of its stop");
    callback.get().run();
    agent.stop();
  }

  @Test
  void theCallbackOfABeanThatStillRunsIsNotBelieved() throws Exception {
    contexts.with(NAMED).start(Feed.class).getBean(Feed.class).stops = Runnable::run;
    contexts.assertStopWaits(started(), "still runs after its stop");
  }

  @Test
  @Tag("slow")
  void aBeanThatOtherCodeStartsIsStoppedEvenAfterAnError() {
    Feed feed = contexts.with(NAMED).start(Feed.class).getBean(Feed.class);
    feed.stops =
        callback -> {
          feed.stops = feed::stopAtOnce;
          throw new OutOfMemoryError("planted");
        };
    feed.start();
    await().atMost(WAIT).until(() -> !feed.running);
    assertThat(contexts.warnings()).first().asString().startsWith("Stopping the bean feed");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void springNeverStartsIt(boolean enabled) {
    contexts.with(NAMED, "pacekeeper.enabled=" + enabled);
    assertThat(contexts.refusal(Eager.class)).endsWith("let isAutoStartup() return false");
    assertThatThrownBy(contexts.start(Feed.class)::start)
        .rootCause()
        .hasMessageContaining("would start the bean feed");
    assertThat(CALLS).isEmpty();
  }

  @Test
  void withoutANodeWhatIsNamedMayBeMissing() {
    contexts
        .with(NAMED + ",absent", "pacekeeper.enabled=false")
        .start(Feed.class, KafkaAdapterTest.Orders.class);
    assertThat(CALLS).isEmpty();
  }

  @Test
  void theNodeStopsItWhenTheContextStops(@TempDir Path folder) {
    Feed feed = Feed.inPhase(SmartLifecycle.DEFAULT_PHASE);
    feed.stops =
        callback -> {
          CALLS.add(Thread.currentThread().getName());
          feed.stopAtOnce(callback);
        };
    new ApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(PacekeeperAutoConfiguration.class))
        .withBean("feed", Feed.class, () -> feed)
        .withPropertyValues(NAMED, "pacekeeper.standalone-folder=" + folder)
        .run(context -> {
          assertThat(context.getBean(HaNode.class).awaitActive("feed", WAIT)).isTrue();
          context.stop();
          assertThat(CALLS).hasSize(3).element(1).asString().contains("-operation-");
          assertThat(contexts.warnings()).noneMatch(line -> line.contains("pacekeeper.resources"));
        });
  }

  @ParameterizedTest
  @CsvSource({
    "other.beans=fed, resource other: there is no bean 'fed'",
    "other.beans=environment, is no SmartLifecycle",
    "other.beans=feed, belongs to the resource feed already",
    "other.stop-timeout=1min, it has nothing to run",
    "other.kafka-listeners=orders, no Kafka listener has the id 'orders'",
    "other.kafka-listner=orders, pacekeeper.resources.other.kafka-listner",
    "feed.role=leader, it has both a role and the bean feed",
    "feed.stop-timeout=0s, resource feed: stop: a timeout must be longer than zero"
  })
  void aWrongPropertyIsRefused(String property, String message) {
    assertThat(contexts.with(NAMED, "pacekeeper.resources." + property).refusal(Feed.class))
        .contains(message);
    assertThat(CALLS).isEmpty();
  }

  @Scope("prototype")
  static class Prototype extends Annotated {}

  @HaResource("feed")
  @Clone(max = 4, nodeMax = 4, globallyUnique = true)
  static class Numbered extends Feed {}

  @HaResource("feed")
  static class Empty {}

  @Test
  void aWrongClassIsRefused() {
    assertThat(contexts.refusal(Prototype.class)).endsWith("make it a singleton");
    assertThat(contexts.refusal(Numbered.class)).contains("would share one bean");
    assertThat(contexts.refusal(Empty.class)).contains("Empty has no method with @Start");
    assertThat(contexts.refusal(Empty.class, Annotated.class))
        .contains("are both the resource feed");
  }

  @HaResource("feed")
  @Clone
  static class Timed extends Feed {
    @Scheduled(fixedDelay = 1000)
    void poll() {}
  }

  @Test
  void aCloneIsAcceptedAndOtherWorkOfTheClassGetsAWarning() {
    contexts.start(Timed.class);
    assertThat(contexts.resources().get(0).definition().isAnonymousClone()).isTrue();
    assertThat(contexts.warnings())
        .singleElement()
        .asString()
        .startsWith("Timed.poll has @Scheduled");
  }

  /** Runs in a class loader without some libraries. */
  public static class Application implements Callable<Boolean> {
    @Override
    public Boolean call() throws Exception {
      Contexts own = new Contexts();
      try (var context = own.start(Annotated.class)) {
        own.agent().start(null);
        return context.getBean(Feed.class).running;
      }
    }
  }

  @Test
  void itNeedsNeitherKafkaNorSpringIntegration() throws Exception {
    Thread thread = Thread.currentThread();
    ClassLoader all = thread.getContextClassLoader();
    ClassLoader without =
        new OverridingClassLoader(all) {
          @Override
          protected boolean isEligibleForOverriding(String name) {
            return name.startsWith("io.pacekeeper.spring.");
          }

          @Override
          protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.matches("org\\.\\w+\\.(kafka|integration|messaging)\\..*")) {
              throw new ClassNotFoundException(name);
            }
            return super.loadClass(name, resolve);
          }
        };
    thread.setContextClassLoader(without);
    try {
      Object application =
          without.loadClass(Application.class.getName()).getConstructor().newInstance();
      assertThat(((Callable<?>) application).call()).isEqualTo(true);
    } finally {
      thread.setContextClassLoader(all);
    }
  }
}
