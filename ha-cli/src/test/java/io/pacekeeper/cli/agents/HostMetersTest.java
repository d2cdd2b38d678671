package io.pacekeeper.cli.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.agents.host.AgentCatalog;
import io.pacekeeper.cli.Pk;
import io.pacekeeper.cli.PkCall;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The meters of {@code pk host run}. */
@Timeout(240)
@Tag("slow")
class HostMetersTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Pattern URL = Pattern.compile("http://127\\.0\\.0\\.1:\\d+/metrics");

  @TempDir Path folder;
  private final HttpClient client = HttpClient.newHttpClient();

  @Test
  void aPortThatCannotBeUsedEndsItBeforeItJoins() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String port = Integer.toString(taken.getLocalPort());
      Map<String, String> cluster =
          Map.of("PACEKEEPER_ZOOKEEPER", "127.0.0.1:" + port, "PACEKEEPER_CLUSTER", "shop");

      assertThat(PkCall.pk(cluster, hostRun(port).toArray(String[]::new)).err())
          .contains("cannot serve meters on 127.0.0.1:" + port, "choose another --metrics-port")
          .hasLineCount(1);
      assertThat(PkCall.pk(cluster, hostRun("65536").toArray(String[]::new)).err())
          .contains("invalid --metrics-port 65536: use 0 to 65535");
    }
  }

  @Test
  void aPeerPortInTheEnvironmentMustBeANumber() {
    Map<String, String> environment =
        Map.of("PACEKEEPER_CLUSTER", "shop", "PACEKEEPER_PEER_PORT", "yes");

    assertThat(PkCall.pk(environment, hostRun("0").toArray(String[]::new)).err())
        .contains("invalid PACEKEEPER_PEER_PORT yes: use 0 to 65535")
        .hasLineCount(1);
  }

  private List<String> hostRun(String port) {
    return List.of(
        "host",
        "run",
        "--no-credentials",
        "--node",
        "host1",
        "--folder",
        folder.resolve("agents").toString(),
        "--metrics-port",
        port);
  }

  @Test
  @Tag("thorough")
  void theyShowTheHealthAndWhatAdministratorsHaveMade() throws Exception {
    assumeTrue(
        AgentCatalog.ofHost().has("ocf:pacemaker:Dummy"),
        "skipped: pacemaker-resource-agents is not installed");
    try (EmbeddedZooKeeper zooKeeper = new EmbeddedZooKeeper(folder.resolve("zookeeper"))) {
      zooKeeper.start();
      Map<String, String> cluster =
          Map.of("PACEKEEPER_ZOOKEEPER", zooKeeper.connectString(), "PACEKEEPER_CLUSTER", "shop");
      Process host = start(cluster);
      try {
        URI meters = address();
        awaitMeters(meters, "node_dc_known\\{.*} 1.0");
        String state = "state=" + folder.resolve("app.state");
        await()
            .atMost(TIMEOUT)
            .untilAsserted(() ->
                assertThat(
                        PkCall.pk(
                                cluster, "resource", "create", "app", "ocf:pacemaker:Dummy", state)
                            .err())
                    .isEmpty());
        awaitMeters(
            meters, "resource_active\\{.*\"app\".*} 1.0", "cluster_health\\{.*\"healthy\".*} 1.0");
        assertThat(folder.resolve("out")).content().doesNotContain("never had such a resource");

        // The resource ends while its node is away, and in maintenance nothing starts it.
        assertThat(PkCall.pk(cluster, "maintenance", "on").status()).isZero();
        end(host);
        Files.delete(folder.resolve("app.state"));
        host = start(cluster);
        meters = address();
        awaitMeters(
            meters,
            "resource_missing\\{.*\"app\".*} 1.0",
            "cluster_health\\{.*\"failed\".*} 1.0",
            "node_dc\\{.*} 1.0");
        assertThat(PkCall.pk(cluster, "status").out())
            .contains(
                "app is not active: end the maintenance of the cluster with pk maintenance off --owner ");

        assertThat(PkCall.pk(cluster, "maintenance", "off").status()).isZero();
        awaitMeters(meters, "cluster_health\\{.*\"healthy\".*} 1.0");
        assertThat(PkCall.pk(cluster, "resource", "delete", "app").status()).isZero();
        URI last = meters;
        await().atMost(TIMEOUT).until(() -> !get(last).body().contains("\"app\""));
        assertThat(get(meters.resolve("/other")).statusCode()).isEqualTo(404);
      } finally {
        end(host);
      }
    }
  }

  private Process start(Map<String, String> cluster) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx128m",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            Pk.class.getName());
    builder.command().addAll(hostRun("0"));
    builder.environment().putAll(cluster);
    return builder.redirectErrorStream(true).redirectOutput(folder.resolve("out").toFile()).start();
  }

  private static void end(Process host) throws InterruptedException {
    host.destroy();
    if (!host.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
      host.destroyForcibly();
      throw new AssertionError("pk host run has not ended after SIGTERM");
    }
  }

  private URI address() {
    return URI.create(
        await()
            .atMost(TIMEOUT)
            .until(
                () -> URL.matcher(Files.readString(folder.resolve("out"))).results().findFirst(),
                found -> found.isPresent())
            .orElseThrow()
            .group());
  }

  private void awaitMeters(URI meters, String... patterns) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> {
          String scrape = get(meters).body();
          for (String pattern : patterns) {
            assertThat(scrape).containsPattern("pacekeeper_" + pattern);
          }
        });
  }

  private HttpResponse<String> get(URI address) throws Exception {
    return client.send(
        HttpRequest.newBuilder(address).timeout(TIMEOUT).build(),
        HttpResponse.BodyHandlers.ofString());
  }
}
