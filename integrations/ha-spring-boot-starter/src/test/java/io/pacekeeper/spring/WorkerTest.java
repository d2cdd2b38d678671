package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;

/** An application that has a node and no web server. */
class WorkerTest {
  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration(PacekeeperAutoConfiguration.class)
  static class Worker {
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private final HaNode real =
        ZooKeeperNode.builder("127.0.0.1:1")
            .cluster("shop")
            .node("node1")
            .companion(Companion.OFF)
            .shutdownHook(false)
            .build();

    /** A node that never joins, and ends when the test says so. */
    @Bean
    HaNode node() {
      return (HaNode)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {HaNode.class},
              (proxy, method, arguments) ->
                  switch (method.getName()) {
                    case "start" -> null;
                    case "whenClosed" -> closed;
                    default -> method.invoke(real, arguments);
                  });
    }

    /** Its node fails when the main thread has ended, if the JVM is still there then. */
    public static void main(String[] args) {
      Worker worker = run().getBean(Worker.class);
      Thread main = Thread.currentThread();
      Thread fault =
          new Thread(() -> {
            await()
                .pollDelay(Duration.ofSeconds(1))
                .pollInSameThread()
                .until(() -> !main.isAlive());
            worker.closed.completeExceptionally(new HaException("node1 ended by itself"));
          });
      fault.setDaemon(true);
      fault.start();
    }
  }

  @SpringBootTest(classes = Worker.class, properties = "spring.main.web-application-type=none")
  static class TestOfAUser {}

  private static ConfigurableApplicationContext run(String... arguments) {
    return new SpringApplicationBuilder(Worker.class)
        .web(WebApplicationType.NONE)
        .bannerMode(Banner.Mode.OFF)
        .run(arguments);
  }

  private static List<Thread> keepers() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().equals("pacekeeper-keep-alive") && !thread.isDaemon())
        .toList();
  }

  @Test
  void itStaysAliveUntilItsContextCloses() {
    try (ConfigurableApplicationContext context = run()) {
      context.getBean(Worker.class).closed.complete(null);
      assertThat(keepers()).hasSize(1);

      assertThat(SpringApplication.exit(context)).isZero();

      await().until(() -> keepers().isEmpty());
    }
  }

  @Configuration(proxyBeanMethods = false)
  static class StalledEvents {
    @Bean
    SimpleApplicationEventMulticaster applicationEventMulticaster() {
      SimpleApplicationEventMulticaster events = new SimpleApplicationEventMulticaster();
      events.setTaskExecutor(task -> {});
      return events;
    }
  }

  @Test
  void itsLifeAndItsEndDoNotDependOnTheExecutorOfEvents() {
    try (ConfigurableApplicationContext context =
        run("--spring.main.sources=" + StalledEvents.class.getName())) {
      assertThat(keepers()).hasSize(1);

      // Spring stops the other beans as soon as this returns.
      context.publishEvent(new ContextClosedEvent(context));

      assertThat(context.getBean(Worker.class).real.whenClosed())
          .succeedsWithin(Duration.ofSeconds(30));
    }
    await().until(() -> keepers().isEmpty());
  }

  @Test
  void itCanRefuseToBeKeptAlive() {
    try (ConfigurableApplicationContext context = run("--spring.main.keep-alive=false")) {
      assertThat(keepers()).isEmpty();
    }
  }

  @Test
  void theJvmOfATestIsLeftAlone() {
    TestContext test = new TestContextManager(TestOfAUser.class).getTestContext();
    try {
      assertThat(test.getApplicationContext().getBeansOfType(WorkerLife.class)).hasSize(1);
      assertThat(keepers()).isEmpty();
    } finally {
      test.markApplicationContextDirty(null);
    }
  }

  @Test
  @Tag("slow")
  void itOutlivesItsMainMethodAndExitsWithAnErrorWhenItsNodeFails(@TempDir Path folder)
      throws Exception {
    Path output = folder.resolve("output");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Worker.class.getName())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
    } finally {
      process.destroyForcibly();
    }

    assertThat(Files.readString(output)).contains("exits with status 1", "node1 ended by itself");
    assertThat(process.exitValue()).isEqualTo(1);
  }
}
