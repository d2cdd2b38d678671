package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** Contexts with the starter and a node that never joins, so that a test plays the cluster. */
final class Contexts implements BeforeEachCallback, AfterEachCallback {
  static final Duration WAIT = Duration.ofSeconds(60);

  private final Logger logger = (Logger) LoggerFactory.getLogger("io.pacekeeper");
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();
  private final List<AnnotationConfigApplicationContext> contexts = new ArrayList<>();
  private final List<Resource> resources = new ArrayList<>();
  private TestPropertyValues properties = TestPropertyValues.empty();

  @Override
  public void beforeEach(ExtensionContext test) {
    log.start();
    logger.addAppender(log);
    logger.setAdditive(false);
  }

  @Override
  public void afterEach(ExtensionContext test) {
    contexts.forEach(AnnotationConfigApplicationContext::close);
    logger.setAdditive(true);
    logger.detachAppender(log);
  }

  AnnotationConfigApplicationContext start(Class<?>... beans) {
    return start(context -> context.register(beans));
  }

  AnnotationConfigApplicationContext start(Consumer<AnnotationConfigApplicationContext> beans) {
    AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    contexts.add(context);
    properties.applyTo(context);
    context.registerBean(HaNode.class, this::node);
    beans.accept(context);
    context.register(PacekeeperAutoConfiguration.class, DisabledConfiguration.class);
    context.refresh();
    return context;
  }

  /** Sets properties of the contexts that are started from now on, each as {@code key=value}. */
  Contexts with(String... values) {
    properties = TestPropertyValues.of(values);
    return this;
  }

  private HaNode node() {
    HaNode real =
        ZooKeeperNode.builder("127.0.0.1:1")
            .cluster("shop")
            .node("node1")
            .companion(Companion.OFF)
            .shutdownHook(false)
            .build();
    return (HaNode)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {HaNode.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("add")) {
                resources.add((Resource) arguments[0]);
              }
              return method.getName().equals("start") ? null : method.invoke(real, arguments);
            });
  }

  /** Returns why a context with these beans does not start. */
  String refusal(Class<?>... beans) {
    Throwable thrown = catchThrowable(() -> start(beans));
    assertThat(thrown).as("the refusal").isNotNull();
    Throwable own = thrown;
    while (own.getCause() != null && own.getClass().getName().startsWith("org.springframework")) {
      own = own.getCause();
    }
    return shorten(own.getMessage());
  }

  List<Resource> resources() {
    return resources;
  }

  /** Returns the agent for a new activation of the only resource. */
  ResourceAgent agent() {
    assertThat(resources).hasSize(1);
    return resources.get(0).newAgent();
  }

  /** Checks that a stop waits, for a reason, until its timeout interrupts it. */
  void assertStopWaits(ResourceAgent agent, String reason) {
    FutureTask<Boolean> stop =
        new FutureTask<>(() -> {
          agent.stop();
          return true;
        });
    Thread thread = new Thread(stop);
    thread.start();
    Awaitility.await()
        .pollInterval(Duration.ofMillis(5))
        .atMost(WAIT)
        .until(() ->
            stop.isDone()
                || Stream.of(thread.getStackTrace())
                    .anyMatch(frame -> frame.getMethodName().equals("sleep")));
    thread.interrupt();
    assertThat(stop)
        .failsWithin(WAIT)
        .withThrowableThat()
        .withCauseInstanceOf(InterruptedException.class);
    assertThat(warnings()).last().asString().endsWith(reason);
  }

  List<String> warnings() {
    return lines(Level.WARN);
  }

  List<String> lines(Level level) {
    synchronized (log) {
      return log.list.stream()
          .filter(line -> line.getLevel().equals(level))
          .map(line -> shorten(line.getFormattedMessage()))
          .toList();
    }
  }

  private static String shorten(String message) {
    return message.replaceAll("io\\.pacekeeper\\.spring\\.\\w+Test\\$", "");
  }
}
