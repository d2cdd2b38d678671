package io.pacekeeper.compatibility.unattended;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.pacekeeper.programs.Ports;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** A Prometheus server that scrapes Spring Boot applications and has the shipped alert rules. */
final class Prometheus implements AutoCloseable {
  private static final Path RULES =
      Path.of("../../integrations/ha-micrometer/prometheus/alerts.yml").toAbsolutePath();
  private static final ObjectMapper JSON = new ObjectMapper();

  /** More often than is usual, so that a rule sees more of what could mislead it. */
  private static final String CONFIGURATION =
      """
      global:
        scrape_interval: 5s
        evaluation_interval: 5s
      rule_files: ['%s']
      scrape_configs:
        - job_name: bookshop
          metrics_path: /actuator/prometheus
          file_sd_configs:
            - files: [targets.json]
              refresh_interval: 5s
      """;

  private final HttpClient http = HttpClient.newHttpClient();
  private final String address = "127.0.0.1:" + Ports.reserve();
  private final Path folder;
  private final Child server;

  /** Starts it, or has the test skipped where it is not installed. */
  Prometheus(Path folder) throws IOException {
    assumeTrue(isInstalled(), "Prometheus is not installed: apt-get install prometheus");
    this.folder = Files.createDirectories(folder);
    Files.writeString(folder.resolve("prometheus.yml"), CONFIGURATION.formatted(RULES.normalize()));
    scrape(List.of());
    this.server =
        new Child(
            List.of(
                "prometheus",
                "--config.file=prometheus.yml",
                "--storage.tsdb.path=data",
                "--web.listen-address=" + address),
            "TERM",
            folder.resolve("log"));
  }

  void awaitRules() {
    await()
        .atMost(Duration.ofMinutes(2))
        .ignoreExceptionsInstanceOf(IOException.class)
        .untilAsserted(() -> assertThat(get("rules").findValues("query")).isNotEmpty());
  }

  /** Replaces the targets, as the discovery of Kubernetes would. */
  void scrape(Collection<Integer> ports) throws IOException {
    List<String> targets = ports.stream().map(port -> "127.0.0.1:" + port).toList();
    Path next = folder.resolve("targets.next");
    JSON.writeValue(next.toFile(), List.of(Map.of("targets", targets)));
    Files.move(next, folder.resolve("targets.json"), ATOMIC_MOVE);
  }

  /** Returns the nodes whose meters say that the cluster is healthy. */
  Set<String> healthyNodes() throws IOException, InterruptedException {
    Set<String> nodes = new TreeSet<>();
    query("pacekeeper_cluster_health{health='healthy'} == 1")
        .forEach(labels -> nodes.add(labels.path("node").asText()));
    return nodes;
  }

  /** Returns the alerts that fire or are about to. */
  Set<String> pendingOrFiring() throws IOException, InterruptedException {
    return alerts("ALERTS");
  }

  /** Returns the alerts that have ever fired. */
  Set<String> fired() throws IOException, InterruptedException {
    return alerts("ALERTS{alertstate='firing'}[1d]");
  }

  /** Names an alert with its resource, if it has one. */
  private Set<String> alerts(String expression) throws IOException, InterruptedException {
    Set<String> alerts = new TreeSet<>();
    for (JsonNode labels : query(expression)) {
      alerts.add(
          (labels.path("alertname").asText() + " " + labels.path("resource").asText()).strip());
    }
    return alerts;
  }

  private List<JsonNode> query(String expression) throws IOException, InterruptedException {
    return get("query?query=" + URLEncoder.encode(expression, UTF_8)).findValues("metric");
  }

  private JsonNode get(String path) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://" + address + "/api/v1/" + path))
            .timeout(Duration.ofMinutes(1))
            .build();
    JsonNode answer = JSON.readTree(http.send(request, BodyHandlers.ofString()).body());
    assertThat(answer.path("status").asText()).as("%s", answer).isEqualTo("success");
    return answer;
  }

  @Override
  public void close() throws IOException, InterruptedException {
    try (server) {
      server.signal();
      server.awaitEnd();
    }
  }

  private static boolean isInstalled() {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
        .anyMatch(folder -> Files.isExecutable(Path.of(folder, "prometheus")));
  }
}
