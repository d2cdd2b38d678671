package com.example.release0110;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.spring.AutoConfigureTestNode;
import io.pacekeeper.spring.NodeBuilderCustomizer;
import io.pacekeeper.spring.RoleChanged;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.test.context.TestContextManager;

/** Beans as services and jobs. */
@Tag("slow")
class SpringTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  static class Cache implements SmartLifecycle {
    private volatile boolean running;

    @Override
    public void start() {
      running = true;
    }

    @Override
    public void stop() {
      running = false;
    }

    @Override
    public boolean isRunning() {
      return running;
    }

    @Override
    public boolean isAutoStartup() {
      return false;
    }
  }

  static class Reports {
    final AtomicInteger runs = new AtomicInteger();

    @HaJob(value = "report", fixedRate = "${report.rate}")
    public void write() {
      runs.incrementAndGet();
    }
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @Import({Ledger.class, Reports.class})
  static class Shop {
    final Set<String> active = ConcurrentHashMap.newKeySet();

    @Bean
    Resource mail() {
      return ServicesTest.idle("mail").build();
    }

    @Bean
    Cache prices() {
      return new Cache();
    }

    @Bean
    NodeBuilderCustomizer options() {
      return builder -> builder.attribute("rack", "r7");
    }

    @EventListener
    void changed(RoleChanged change) {
      if (change.isActive()) {
        active.add(change.resource());
      }
    }
  }

  @Test
  void anApplicationJoinsItsCluster(@TempDir Path folder) throws Exception {
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder)) {
      zooKeeper.start();
      try (ConfigurableApplicationContext context =
          new SpringApplicationBuilder(Shop.class)
              .registerShutdownHook(false)
              .properties(
                  "spring.main.banner-mode=off",
                  "spring.application.name=shop",
                  "server.address=127.0.0.1",
                  "server.port=0",
                  "management.endpoints.web.exposure.include=health,pacekeeper",
                  "report.rate=24h",
                  "pacekeeper.servers=" + zooKeeper.connectString(),
                  "pacekeeper.no-credentials=true",
                  "pacekeeper.node=node1",
                  "pacekeeper.companion=off",
                  "pacekeeper.attributes.zone=west",
                  "pacekeeper.resources.cache.beans=prices")
              .run()) {
        HaNode node = context.getBean(HaNode.class);
        Set<String> active = context.getBean(Shop.class).active;
        await().atMost(MINUTE).until(() -> active.containsAll(Set.of("ledger", "mail", "cache")));
        await().atMost(MINUTE).until(() -> context.getBean(Reports.class).runs.get() == 1);
        assertThat(context.getBean(Cache.class).isRunning()).isTrue();
        assertThat(node.status().nodes().get(0).attributes())
            .containsEntry("zone", "west")
            .containsEntry("rack", "r7");
        int port = context.getEnvironment().getRequiredProperty("local.server.port", int.class);
        assertThat(NodesTest.get(port, "/actuator/health")).contains("UP");
        assertThat(NodesTest.get(port, "/actuator/pacekeeper/ledger")).contains("node1");

        assertThat(node.leave()).succeedsWithin(MINUTE);

        assertThat(context.getBean(Ledger.class).isOpen()).isFalse();
        assertThat(context.getBean(Cache.class).isRunning()).isFalse();
      }
    }
  }

  @SpringBootTest(
      classes = Shop.class,
      webEnvironment = SpringBootTest.WebEnvironment.NONE,
      properties = {"spring.main.banner-mode=off", "report.rate=-"})
  @AutoConfigureTestNode
  static class Beans {
    @Autowired HaNode node;
    @Autowired Ledger ledger;
  }

  @Test
  void aTestHasItsOwnNode() throws Exception {
    Beans beans = new Beans();
    TestContextManager spring = new TestContextManager(Beans.class);
    spring.prepareTestInstance(beans);
    try {
      assertThat(beans.node.awaitActive("ledger", MINUTE)).isTrue();
      assertThat(beans.ledger.isOpen()).isTrue();
    } finally {
      spring.getTestContext().markApplicationContextDirty(null);
    }
  }
}
