package com.example.release020;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.agents.FenceAgent;
import io.pacekeeper.agents.OcfAgent;
import io.pacekeeper.agents.SystemdUnit;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.fencing.FencingDevice;
import io.pacekeeper.spring.NodeCustomizer;
import io.pacekeeper.spring.RoleChanged;
import io.pacekeeper.web.ClusterPage;
import io.pacekeeper.web.PageServer;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;

/** An application with Spring Boot, the page and agents. */
class IntegrationsTest {
  @TempDir private Path folder;

  @EnableAutoConfiguration
  static class Shop {
    volatile boolean hasTheBasket;

    @Bean
    Basket basket() {
      return new Basket();
    }

    @Bean
    NodeCustomizer options() {
      return builder -> builder.node("node1").companion(Companion.OFF).startupDelay(Duration.ZERO);
    }

    @EventListener
    void changed(RoleChanged change) {
      hasTheBasket = change.resource().equals("basket") && change.isActive();
    }
  }

  @Test
  void aBeanIsAServiceAndThePageIsServed() throws Exception {
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder)) {
      zooKeeper.start();
      String servers = zooKeeper.connectString();
      try (ConfigurableApplicationContext context =
              new SpringApplicationBuilder(Shop.class)
                  .web(WebApplicationType.NONE)
                  .registerShutdownHook(false)
                  .properties("spring.main.banner-mode=off", "spring.application.name=shop")
                  .run("--pacekeeper.servers=" + servers);
          PageServer server =
              PageServer.start(
                  ClusterPage.builder(servers).cluster("shop").maxViewers(2).build(), 0)) {
        await().atMost(Duration.ofMinutes(1)).until(() -> context.getBean(Shop.class).hasTheBasket);
        assertThat(context.getBean(HaNode.class).name()).isEqualTo("node1");

        URI why = URI.create("http://127.0.0.1:" + server.port() + "/explain?resource=basket");
        try (InputStream answer = why.toURL().openStream()) {
          assertThat(answer).asString(StandardCharsets.UTF_8).contains("node1");
        }
      }
    }
  }

  @Test
  void resourcesAreMadeOfAgents() {
    OcfAgent address = OcfAgent.of("ocf:heartbeat:IPaddr2").parameter("ip", "192.0.2.1");

    assertThat(address.parameters()).containsEntry("ip", "192.0.2.1");
    assertThat(Resource.of("address", address).build().id()).isEqualTo("address");
    assertThat(SystemdUnit.of("nginx.service").name()).isEqualTo("systemd:nginx.service");
  }

  @Test
  void aFenceAgentIsADevice() throws Exception {
    assumeThat(Path.of("/usr/sbin/fence_ipmilan")).isExecutable();
    Path password = Files.writeString(folder.resolve("password"), "for-tests-only");

    FencingDevice device =
        FenceAgent.of("fence_ipmilan")
            .parameter("username", "admin")
            .secretFile("password", password);

    assertThat(device.monitorsEachHost()).isTrue();
  }
}
