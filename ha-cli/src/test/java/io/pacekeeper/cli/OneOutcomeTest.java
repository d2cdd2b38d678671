package io.pacekeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Score;
import io.pacekeeper.store.NodeConnection;
import io.pacekeeper.store.StoreSettings;
import io.pacekeeper.testkit.InMemoryStore;
import io.pacekeeper.web.ClusterPage;
import io.pacekeeper.web.PageServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page, {@code pk} and Java give the same change the same outcome, in the same words. */
@Tag("slow")
class OneOutcomeTest {
  private static final String ADDRESS = "memory://outcome";
  private static final ObjectMapper JSON = new ObjectMapper();

  private final List<HaNode> nodes = new ArrayList<>();
  @AutoClose private final HttpClient http = HttpClient.newHttpClient();

  @BeforeEach
  void start(@TempDir Path folder) {
    MemoryProvider.STORES.put(ADDRESS, InMemoryStore.create(Duration.ofSeconds(30)));
    StoreSettings settings = new StoreSettings(ADDRESS, null, null, null, null, Map.of());
    for (String name : List.of("node1", "node2")) {
      Resource.Builder web =
          Resource.whileOpen(
              "web",
              activation -> {
                if (name.equals("node2")) {
                  throw new IOException("no licence");
                }
                return () -> {};
              });
      nodes.add(
          new NodeConnection(settings, Duration.ofSeconds(30), folder)
              .newBuilder()
              .node(name)
              .startupDelay(Duration.ZERO)
              .resource(Resource.whileOpen("db", activation -> () -> {}).stickiness(100).build())
              .resource(web.colocate("db", Score.INFINITY).after("db").build())
              .join());
      await().atMost(ShopCluster.TIMEOUT).until(() -> nodes.get(0).isActive("web"));
    }
  }

  @AfterEach
  void stop() {
    nodes.forEach(HaNode::close);
    MemoryProvider.STORES.remove(ADDRESS).close();
  }

  @Test
  void aMoveWhoseDependentCannotFollowHasFailedEverywhere() throws Exception {
    Throwable java = catchThrowable(nodes.get(0).admin().move("db", "node2")::apply);
    assertThat(java)
        .hasMessageContainingAll("web could not be started on node2", "now on node1: db, web");

    forgetTheFailure();
    PkCall pk =
        PkCall.pk(Map.of("PACEKEEPER_ZOOKEEPER", ADDRESS), "resource", "move", "db", "node2");
    assertThat(pk.status()).isEqualTo(1);
    assertThat(pk.err()).isEqualTo("pk: " + java.getMessage() + "\n");

    forgetTheFailure();
    JsonNode page = onThePage(Map.of("verb", "move", "resource", "db", "node", "node2"));
    assertThat(page.path("state").asText()).isEqualTo("failed");
    assertThat(page.path("problem").asText()).isEqualTo(java.getMessage());
  }

  private void forgetTheFailure() {
    nodes.get(0).admin().cleanup("web").apply();
    await().atMost(ShopCluster.TIMEOUT).until(() -> nodes.get(0).status().failures().isEmpty());
  }

  private JsonNode onThePage(Map<String, String> action) throws Exception {
    ClusterPage page = ClusterPage.builder(ADDRESS).allowChanges(true).build();
    try (PageServer server = PageServer.start(page, 0)) {
      Map<String, String> request = new HashMap<>(action);
      request.put("sticky", "false");
      request.put("digest", ask(server, "/preview", request).path("digest").asText());
      String id = ask(server, "/begin", request).path("id").asText();
      return await()
          .atMost(ShopCluster.TIMEOUT)
          .until(
              () -> ask(server, "/result?id=" + id, null),
              result -> !result.path("state").asText().equals("going"));
    }
  }

  private JsonNode ask(PageServer server, String path, @Nullable Map<String, String> body)
      throws Exception {
    String origin = "http://localhost:" + server.port();
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(origin + path)).header("Origin", origin);
    if (body != null) {
      request
          .header("Content-Type", "application/json")
          .POST(HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body)));
    }
    HttpResponse<String> answer = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return JSON.readTree(answer.body());
  }
}
