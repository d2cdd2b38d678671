package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.LocalStatus;
import io.pacekeeper.api.Resource;
import java.lang.management.ManagementFactory;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The endpoint {@code pacekeeper} changes nothing unless its own access is unrestricted. */
@Tag("slow")
class EndpointAccessTest {
  private static final Duration WAIT = Duration.ofMinutes(1);

  @TempDir Path folder;

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {
    @Bean
    Resource ledger() {
      return Resource.whileOpen("ledger", activation -> () -> {}).build();
    }
  }

  private ConfigurableApplicationContext run(String setting) {
    ConfigurableApplicationContext context =
        new SpringApplicationBuilder(Application.class)
            .run(
                "--server.port=0",
                "--spring.jmx.enabled=true",
                "--pacekeeper.standalone-folder=" + folder,
                "--pacekeeper.drain-timeout=1min",
                "--management.endpoints.web.exposure.include=pacekeeper",
                "--management.endpoints.jmx.exposure.include=pacekeeper",
                "--management.endpoints.jmx.domain=access",
                "--" + setting);
    await().atMost(WAIT).until(() -> context.getBean(HaNode.class).isActive("ledger"));
    return context;
  }

  private static HttpResponse<String> send(
      ConfigurableApplicationContext context, String method, String path) throws Exception {
    String port = context.getEnvironment().getProperty("local.server.port");
    return HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(
                    URI.create("http://127.0.0.1:" + port + "/actuator/pacekeeper" + path))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .timeout(WAIT)
                .build(),
            HttpResponse.BodyHandlers.ofString());
  }

  private static String leaveOverJmx() throws Exception {
    return String.valueOf(
        ManagementFactory.getPlatformMBeanServer()
            .invoke(
                new ObjectName("access:type=Endpoint,name=Pacekeeper"),
                "leave",
                new Object[0],
                new String[0]));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "management.endpoint.pacekeeper.enabled=true",
        "management.endpoints.access.default=unrestricted"
      })
  void noOtherSettingAllowsAChange(String setting) throws Exception {
    try (ConfigurableApplicationContext context = run(setting)) {
      HttpResponse<String> leave = send(context, "DELETE", "");

      assertThat(leave.statusCode()).isEqualTo(405);
      assertThat(leave.body()).contains("access=unrestricted", "enabled, replace that");
      assertThat(send(context, "DELETE", "/ledger").statusCode()).isEqualTo(405);
      assertThat(send(context, "POST", "").statusCode()).isEqualTo(405);
      assertThat(leaveOverJmx()).contains("access=unrestricted");
      assertThat(send(context, "GET", "").statusCode()).isEqualTo(200);
      assertThat(context.getBean(HaNode.class).isActive("ledger")).isTrue();
    }
  }

  @Test
  void theApplicationsMapperRenamesNoField() throws Exception {
    try (ConfigurableApplicationContext context =
        run("spring.jackson.property-naming-strategy=SNAKE_CASE")) {
      assertThat(send(context, "GET", "").body()).contains("\"lastUpdated\"");
      assertThat(send(context, "GET", "/ledger").body()).contains("\"assignedTo\"");
    }
  }

  @Test
  void itsOwnAccessDoes() throws Exception {
    try (ConfigurableApplicationContext context =
        run("management.endpoint.pacekeeper.access=unrestricted")) {
      assertThat(leaveOverJmx()).contains("204");

      HaNode node = context.getBean(HaNode.class);
      await().atMost(WAIT).until(() -> node.localStatus().state() == LocalStatus.State.OFFLINE);
    }
  }
}
