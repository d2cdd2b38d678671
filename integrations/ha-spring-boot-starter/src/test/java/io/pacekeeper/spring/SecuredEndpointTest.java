package io.pacekeeper.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.servlet.util.matcher.PathPatternRequestMatcher;
import org.springframework.security.web.util.matcher.AndRequestMatcher;
import org.springframework.security.web.util.matcher.RequestMatcher;

/** The manual's recipe for Spring Security. Ann is an operator, Bob a customer. */
class SecuredEndpointTest {
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final String JSON = "application/json";
  private static final String DISABLE =
      "{\"verb\": \"disable\", \"resource\": \"ledger\", \"wait\": \"60s\"}";

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {
    @Bean
    SecurityFilterChain security(HttpSecurity http) throws Exception {
      RequestMatcher actuator = PathPatternRequestMatcher.withDefaults().matcher("/actuator/**");
      RequestMatcher json =
          request -> String.valueOf(request.getContentType()).startsWith("application/json");
      return http.authorizeHttpRequests(requests ->
              requests
                  .requestMatchers("/actuator/health/**")
                  .permitAll()
                  .requestMatchers(actuator)
                  .hasRole("OPERATOR")
                  .anyRequest()
                  .authenticated())
          .httpBasic(Customizer.withDefaults())
          .csrf(csrf -> csrf.ignoringRequestMatchers(new AndRequestMatcher(actuator, json)))
          .build();
    }

    @Bean
    UserDetailsService users() {
      return name ->
          User.withUsername(name)
              .password("{noop}secret")
              .roles(name.equals("ann") ? "OPERATOR" : "CUSTOMER")
              .build();
    }

    @Bean
    Resource ledger() {
      return Resource.whileOpen("ledger", activation -> () -> {}).build();
    }
  }

  @Test
  void theManualHasThisChain() throws Exception {
    String manual = withoutBlanks("../../docs/spring-boot.md");
    int chain = manual.indexOf("@BeanSecurityFilterChain");

    assertThat(
            withoutBlanks(
                "../ha-spring-boot-starter/src/test/java/io/pacekeeper/spring/SecuredEndpointTest.java"))
        .contains(manual.substring(chain, manual.indexOf("```", chain)));
  }

  private static String withoutBlanks(String file) throws Exception {
    return Files.readString(Path.of(file)).replaceAll("\\s", "");
  }

  @Test
  @Tag("slow")
  void onlyAnOperatorWhoSendsJsonChangesTheCluster(@TempDir Path folder) throws Exception {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder)) {
      server.start();
      try (ConfigurableApplicationContext context = run(server)) {
        HaNode node = context.getBean(HaNode.class);
        await().atMost(Duration.ofMinutes(1)).until(() -> node.isActive("ledger"));
        String actuator =
            "http://127.0.0.1:%s/actuator/"
                .formatted(context.getEnvironment().getProperty("local.server.port"));
        String admin = actuator + "pacekeeperadmin";
        String query = admin + "?verb=disable&resource=ledger";

        assertThat(status(get(actuator + "health"))).isEqualTo(200);
        assertThat(status(as("ann", get(query)))).isEqualTo(200);
        assertThat(status(post(admin, JSON, DISABLE))).isEqualTo(401);
        assertThat(status(as("bob", post(admin, JSON, DISABLE)))).isEqualTo(403);
        assertThat(status(as("ann", post(query, "application/x-www-form-urlencoded", ""))))
            .isEqualTo(401);
        assertThat(node.status().resources().get(0).stoppedClaims()).isEmpty();

        assertThat(status(as("ann", post(admin, JSON + "; charset=utf-8", DISABLE))))
            .isEqualTo(200);
        assertThat(node.isActive("ledger")).isFalse();
        assertThat(node.status().resources().get(0).stoppedClaims())
            .extracting("owner")
            .containsExactly("ann");
      }
    }
  }

  private static ConfigurableApplicationContext run(EmbeddedZooKeeper server) {
    return new SpringApplicationBuilder(Application.class)
        .run(
            "--server.port=0",
            "--spring.autoconfigure.exclude=${tests.brokers}",
            "--pacekeeper.servers=" + server.connectString(),
            "--pacekeeper.node=node1",
            "--pacekeeper.companion=off",
            "--pacekeeper.startup-delay=0s",
            "--management.endpoints.web.exposure.include=health,pacekeeperadmin",
            "--management.endpoint.pacekeeperadmin.access=unrestricted");
  }

  private static HttpRequest.Builder get(String address) {
    return HttpRequest.newBuilder(URI.create(address)).timeout(Duration.ofMinutes(2));
  }

  private static HttpRequest.Builder post(String address, String type, String body) {
    return get(address)
        .header("Content-Type", type)
        .POST(HttpRequest.BodyPublishers.ofString(body));
  }

  private static HttpRequest.Builder as(String user, HttpRequest.Builder request) {
    return request.header(
        "Authorization",
        "Basic " + Base64.getEncoder().encodeToString((user + ":secret").getBytes(UTF_8)));
  }

  private static int status(HttpRequest.Builder request) throws Exception {
    return HTTP.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode();
  }
}
