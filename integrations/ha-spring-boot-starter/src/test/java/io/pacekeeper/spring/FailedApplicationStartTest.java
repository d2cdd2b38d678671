package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.api.annotation.Start;
import io.pacekeeper.api.annotation.Stop;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.env.Environment;

/** The start of an application fails when its node has joined, and its service is active. */
@Tag("slow")
class FailedApplicationStartTest {
  static class Pool implements AutoCloseable {
    volatile boolean closed;

    @Override
    public void close() {
      closed = true;
    }
  }

  @HaResource("ledger")
  static class Ledger {
    private final ObjectProvider<Pool> pools;
    private volatile Pool pool;

    Ledger(ObjectProvider<Pool> pools) {
      this.pools = pools;
    }

    @Start
    public void start() {
      pool = pools.getObject();
    }

    @Stop
    public void stop() {
      if (pool.closed) {
        throw new IllegalStateException("the pool is closed");
      }
      System.out.println("the ledger has stopped");
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ImportAutoConfiguration(PacekeeperAutoConfiguration.class)
  @Import(Ledger.class)
  static class Shop {
    @Bean
    HaNode node(Environment settings) {
      return ZooKeeperNode.standalone(Path.of(settings.getRequiredProperty("folder")))
          .cluster("shop")
          .shutdownHook(false)
          .build();
    }

    /** Spring destroys the newest bean first, and this one is even newer than the node's start. */
    @Bean
    @Lazy
    Pool pool() {
      return new Pool();
    }

    @Bean
    ApplicationListener<ContextRefreshedEvent> warmUp(HaNode node, Environment settings) {
      return event -> {
        await().atMost(Contexts.WAIT).until(() -> node.isActive("ledger"));
        if (settings.containsProperty("fails")) {
          throw new IllegalStateException("planted");
        }
      };
    }

    public static void main(String[] arguments) {
      run(arguments);
    }
  }

  private static ConfigurableApplicationContext run(String... arguments) {
    return new SpringApplicationBuilder(Shop.class).web(WebApplicationType.NONE).run(arguments);
  }

  @Test
  void theServiceStopsBeforeItsBeansCloseAndTheJvmExitsWithTheStatusOfSpring(@TempDir Path folder)
      throws Exception {
    try (ChildJvm jvm =
        ChildJvm.start(
            folder.resolve("output"),
            Shop.class,
            "--folder=" + folder.resolve("node"),
            "--fails")) {
      int status = ChildJvm.awaitEnd(jvm.process());

      assertThat(jvm.output()).contains("planted", "the ledger has stopped");
      assertThat(status).isEqualTo(1);
    }
  }

  @Test
  void destroyingASingleBeanLeavesTheNodeAlone(@TempDir Path folder) {
    try (ConfigurableApplicationContext context = run("--folder=" + folder)) {
      ((DefaultListableBeanFactory) context.getBeanFactory()).destroySingleton("warmUp");

      assertThat(context.getBean(HaNode.class).isActive("ledger")).isTrue();
    }
  }
}
