package com.example.release040;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.annotation.HaResource;
import io.pacekeeper.spring.AutoConfigureTestNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.integration.config.EnableIntegration;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.integration.leader.event.OnRevokedEvent;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.test.context.TestContextManager;

/** The adapters of the Spring Boot starter, on the node of a test. */
class AdaptersTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final List<String> RESOURCES =
      List.of("feed", "cache", "orders", "refunds", "leader");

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

  @HaResource("feed")
  static class Feed extends Cache {}

  @HaResource("orders")
  static class Orders {
    @KafkaListener(id = "orders", topics = "orders")
    void receive(String order) {}
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @EnableIntegration
  @EnableKafka
  @Import({Feed.class, Orders.class})
  static class Shop {
    final List<MockConsumer<String, String>> consumers = new CopyOnWriteArrayList<>();
    final List<String> heard = new CopyOnWriteArrayList<>();

    @Bean
    Cache prices() {
      return new Cache();
    }

    @Bean
    ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory() {
      var factory = new ConcurrentKafkaListenerContainerFactory<String, String>();
      factory.setConsumerFactory(
          new DefaultKafkaConsumerFactory<String, String>(Map.of()) {
            @Override
            protected Consumer<String, String> createRawConsumer(Map<String, Object> settings) {
              MockConsumer<String, String> consumer =
                  new MockConsumer<>("earliest") {
                    /** Unlike a real consumer, the mock does not wait for records. */
                    @Override
                    public ConsumerRecords<String, String> poll(Duration timeout) {
                      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
                      return super.poll(timeout);
                    }
                  };
              consumers.add(consumer);
              return consumer;
            }
          });
      return factory;
    }

    @KafkaListener(id = "refunds", topics = "refunds")
    void refund(String order) {}

    @EventListener
    void granted(OnGrantedEvent event) {
      heard.add("granted " + event.getRole());
    }

    @EventListener
    void revoked(OnRevokedEvent event) {
      heard.add("revoked " + event.getRole());
    }
  }

  @SpringBootTest(
      classes = Shop.class,
      webEnvironment = SpringBootTest.WebEnvironment.NONE,
      properties = {
        "spring.main.banner-mode=off",
        "pacekeeper.resources.cache.beans=prices",
        "pacekeeper.resources.cache.start-timeout=30s",
        "pacekeeper.resources.cache.stop-timeout=4s",
        "pacekeeper.resources.refunds.kafka-listeners=refunds",
        "pacekeeper.resources.leader.role=boss"
      })
  @AutoConfigureTestNode
  static class Beans {
    @Autowired HaNode node;
    @Autowired Shop shop;
    @Autowired List<Cache> caches;
  }

  @Test
  void theClusterStartsAndStopsBeansListenersAndRoles() throws Exception {
    Beans beans = new Beans();
    TestContextManager spring = new TestContextManager(Beans.class);
    spring.prepareTestInstance(beans);
    try {
      await().atMost(MINUTE).until(() -> RESOURCES.stream().allMatch(beans.node::isActive));
      assertThat(beans.caches).hasSize(2).allMatch(Cache::isRunning);
      assertThat(beans.shop.consumers).hasSize(2).noneMatch(MockConsumer::closed);

      assertThat(beans.node.leave()).succeedsWithin(MINUTE);

      assertThat(beans.caches).noneMatch(Cache::isRunning);
      assertThat(beans.shop.heard).containsExactly("granted boss", "revoked boss");
      await()
          .atMost(MINUTE)
          .until(() -> beans.shop.consumers.stream().allMatch(MockConsumer::closed));
    } finally {
      spring.getTestContext().markApplicationContextDirty(null);
    }
  }
}
