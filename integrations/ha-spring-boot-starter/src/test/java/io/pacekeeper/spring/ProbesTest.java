package io.pacekeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaException;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.LocalStatus.State;
import io.pacekeeper.programs.Ports;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** The probes of the manifests for Kubernetes, on an application with their variables. */
@Tag("slow")
class ProbesTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final String PROBE = "(\\w+)Probe:\\s+httpGet:\\s+path: (\\S+)";
  private static final String VARIABLE = "name: (MANAGEMENT\\w+)\\s+value: \"?(\\w+)";

  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  @AutoClose private EmbeddedZooKeeper server;

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {}

  @BeforeEach
  void reserveAPort(@TempDir Path folder) {
    server = new EmbeddedZooKeeper(folder, Ports.reserve());
    server.start();
    server.stop();
  }

  @Test
  void bothManifestsHaveTheSameProbes() throws IOException {
    assertThat(find(PROBE, "shop"))
        .containsOnlyKeys("startup", "liveness", "readiness")
        .isEqualTo(find(PROBE, "shop-deployment"));
    assertThat(find(VARIABLE, "shop")).isEqualTo(find(VARIABLE, "shop-deployment"));
  }

  @Test
  void aPodStartsWhenItHasJoinedAndIsRestartedOnlyWhenItsNodeHasFailed() throws Exception {
    try (ConfigurableApplicationContext pod = run()) {
      HaNode node = pod.getBean(HaNode.class);
      assertThat(failing(pod)).containsExactly("startup");
      assertThat(status(pod, "/actuator/health")).isEqualTo(200);

      server.start();
      await().atMost(TIMEOUT).until(() -> failing(pod).isEmpty());

      server.stop();
      await().atMost(TIMEOUT).until(() -> node.localStatus().state() != State.ONLINE);
      assertThat(failing(pod)).as("without ZooKeeper").isEmpty();

      server.start();
      node.leave().toCompletableFuture().join();
      assertThat(failing(pod)).as("after it has left").isEmpty();

      closed.completeExceptionally(new HaException("node1 ended by itself"));
      assertThat(failing(pod)).containsExactly("liveness");
    }
  }

  @Test
  void aFailureDuringTheStartOfTheApplicationCounts() throws Exception {
    server.start();
    closed.completeExceptionally(new HaException("node1 ended by itself"));
    try (ConfigurableApplicationContext pod = run()) {
      assertThat(failing(pod)).contains("liveness");
    }
  }

  @Test
  void aPodWhoseSettingsAreRefusedIsDownAndFailsItsLivenessProbe() throws Exception {
    server.start();
    ZooKeeperNode.builder(server.connectString() + "/prod")
        .cluster("shop")
        .node("node1")
        .companion(Companion.OFF)
        .join()
        .close();

    try (ConfigurableApplicationContext pod =
        pod()
            .run(
                "--server.port=0",
                "--spring.main.cloud-platform=kubernetes",
                "--pacekeeper.servers=" + server.connectString(),
                "--pacekeeper.cluster=shop",
                "--pacekeeper.node=node2",
                "--pacekeeper.companion=OFF")) {
      await().atMost(TIMEOUT).until(() -> failing(pod).contains("liveness"));
      await().atMost(TIMEOUT).until(() -> status(pod, "/actuator/health") == 503);
    }
  }

  @Test
  void aPodWhoseNodeIsDisabledPassesAllProbesAndHasNoPage() throws Exception {
    try (ConfigurableApplicationContext pod =
        pod()
            .run(
                "--server.port=0",
                "--spring.main.cloud-platform=kubernetes",
                "--pacekeeper.enabled=false",
                "--pacekeeper.store=of-production",
                "--management.pacekeeper.page.enabled=true",
                "--management.endpoint.health.group.cluster.include=pacekeeper",
                "--management.endpoints.web.exposure.include=health,pacekeeper,pacekeeperadmin",
                "--management.endpoint.pacekeeper.access=unrestricted",
                "--management.endpoint.pacekeeperadmin.access=unrestricted")) {
      assertThat(failing(pod)).isEmpty();
      assertThat(status(pod, "/actuator/health")).isEqualTo(200);
      assertThat(status(pod, "/actuator/health/cluster")).isEqualTo(200);
      assertThat(status(pod, "/actuator/pacekeeper-page/")).isEqualTo(404);
      assertThat(status(pod, "/actuator/pacekeeper")).isEqualTo(404);
    }
  }

  @Test
  void theProbeWaitsForTheApplicationsOwnNodeAlsoIfTheStarterIsOff() throws Exception {
    try (ConfigurableApplicationContext pod = run("pacekeeper.enabled=false")) {
      assertThat(failing(pod)).containsExactly("startup");
    }
  }

  private ConfigurableApplicationContext run(String... properties) throws IOException {
    return pod()
        .properties(properties)
        .initializers(context -> context.getBeanFactory().registerSingleton("node", node()))
        .run("--server.port=0", "--spring.main.cloud-platform=kubernetes");
  }

  private static SpringApplicationBuilder pod() throws IOException {
    var variables =
        new SystemEnvironmentPropertySource("pod-systemEnvironment", find(VARIABLE, "shop"));
    return new SpringApplicationBuilder(Application.class)
        .initializers(context -> context.getEnvironment().getPropertySources().addFirst(variables));
  }

  /** Returns a real node that seems to fail when the test says so. */
  private HaNode node() {
    HaNode real =
        ZooKeeperNode.builder(server.connectString())
            .cluster("shop")
            .node("node1")
            .lease(Duration.ofSeconds(4))
            .startupDelay(Duration.ZERO)
            .companion(Companion.OFF)
            .shutdownHook(false)
            .build();
    return (HaNode)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {HaNode.class},
            (proxy, method, arguments) ->
                method.getName().equals("whenClosed") ? closed : method.invoke(real, arguments));
  }

  private static Map<String, Object> find(String pair, String manifest) throws IOException {
    Map<String, Object> found = new TreeMap<>();
    Pattern.compile(pair)
        .matcher(Files.readString(Path.of("../../ha-examples/kubernetes", manifest + ".yaml")))
        .results()
        .forEach(one -> found.put(one.group(1), one.group(2)));
    return found;
  }

  private static List<String> failing(ConfigurableApplicationContext pod) throws Exception {
    List<String> failing = new ArrayList<>();
    for (Map.Entry<String, Object> probe : find(PROBE, "shop").entrySet()) {
      if (status(pod, probe.getValue().toString()) != 200) {
        failing.add(probe.getKey());
      }
    }
    return failing;
  }

  private static int status(ConfigurableApplicationContext pod, String path) throws Exception {
    URI uri =
        URI.create(
            "http://127.0.0.1:" + pod.getEnvironment().getProperty("local.server.port") + path);
    return HTTP.send(
            HttpRequest.newBuilder(uri).timeout(TIMEOUT).build(),
            HttpResponse.BodyHandlers.discarding())
        .statusCode();
  }
}
