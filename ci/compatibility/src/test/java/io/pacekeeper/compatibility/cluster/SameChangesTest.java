package io.pacekeeper.compatibility.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.base.Splitter;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.admin.Change;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.RequestsDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.spring.NodeCustomizer;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
import io.pacekeeper.zookeeper.ZooKeeperNode;
import io.pacekeeper.zookeeper.embedded.EmbeddedZooKeeper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * A request gives the same documents through {@code pk}, the web page, the actuator and {@link
 * ClusterAdmin}. The test is in this module because only its class path has all four.
 */
@Tag("slow")
@Timeout(300)
class SameChangesTest {
  private static final String USER = System.getProperty("user.name");
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration HOUR = Duration.ofHours(1);
  private static final ObjectMapper JSON = new ObjectMapper();

  /** One request in the words of each tool. */
  private record Request(
      String pk, String page, String actuator, Function<ClusterAdmin, Change> java) {}

  /** The requests leave the cluster as they have found it. */
  private static final List<Request> TABLE =
      List.of(
          new Request(
              "resource move ledger node2 --sticky",
              "verb=move resource=ledger node=node2 minutes=0",
              "verb=move resource=ledger node=node2 sticky=true",
              admin -> admin.move("ledger", "node2").sticky()),
          new Request(
              "resource clear ledger",
              "verb=clear resource=ledger",
              "verb=clear resource=ledger",
              admin -> admin.clear("ledger")),
          new Request(
              "resource move search node1",
              "verb=move resource=search node=node1 sticky=false",
              "verb=move resource=search node=node1",
              admin -> admin.move("search", "node1")),
          new Request(
              "resource ban search node1 --for 1h",
              "verb=ban resource=search node=node1 minutes=60",
              "verb=ban resource=search node=node1 lasting=1h",
              admin -> admin.ban("search", "node1").lasting(HOUR)),
          new Request(
              "resource clear search",
              "verb=clear resource=search",
              "verb=clear resource=search",
              admin -> admin.clear("search")),
          new Request(
              "resource disable billing --reason upgrade",
              "verb=disable resource=billing reason=upgrade",
              "verb=disable resource=billing reason=upgrade",
              admin -> admin.disable("billing").because("upgrade")),
          new Request(
              "resource enable billing",
              "verb=enable resource=billing",
              "verb=enable resource=billing",
              admin -> admin.enable("billing")),
          new Request(
              "resource cleanup billing",
              "verb=cleanup resource=billing",
              "verb=cleanup resource=billing",
              admin -> admin.cleanup("billing")),
          new Request(
              "node standby node1 --for 1h",
              "verb=standby node=node1 minutes=60",
              "verb=standby node=node1 lasting=1h",
              admin -> admin.standby("node1").lasting(HOUR)),
          new Request(
              "node unstandby node1",
              "verb=unstandby node=node1",
              "verb=endStandby node=node1",
              admin -> admin.endStandby("node1")));

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {
    @Bean
    NodeCustomizer services() {
      return SameChangesTest::declare;
    }
  }

  @Test
  void eachRequestGivesTheSameDocuments(@TempDir Path folder) {
    try (EmbeddedZooKeeper server = new EmbeddedZooKeeper(folder)) {
      server.start();
      String servers = server.connectString();
      try (ConfigurableApplicationContext node1 = application(servers);
          HaNode node2 = node(servers, "node2");
          HaNode node3 = node(servers, "node3");
          ZooKeeperClusterClient client = ZooKeeperClusterClient.builder(servers).connect()) {
        int port = node1.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
        Pk pk = new Pk(servers);
        ClusterAdmin admin = node2.admin().as(USER);
        await().atMost(TIMEOUT).until(() -> node3.locate("search").isPresent());
        admin.move("search", "node3").apply();

        List<String> byPk = documentsAfter(client, request -> pk.run(request.pk().split(" ", -1)));

        assertThat(byPk).anyMatch(state -> state.contains("cli-ban-search-on-node1"));
        assertThat(documentsAfter(client, request -> click(port, request.page()))).isEqualTo(byPk);
        assertThat(documentsAfter(client, request -> call(port, request.actuator())))
            .isEqualTo(byPk);
        assertThat(documentsAfter(client, request -> request.java().apply(admin).apply()))
            .isEqualTo(byPk);
      }
    }
  }

  private static ConfigurableApplicationContext application(String servers) {
    return new SpringApplicationBuilder(Application.class)
        .registerShutdownHook(false)
        .properties(
            "spring.main.banner-mode=off",
            "server.address=127.0.0.1",
            "server.port=0",
            "pacekeeper.servers=" + servers,
            "pacekeeper.cluster=" + Shop.CLUSTER,
            "pacekeeper.node=node1",
            "management.endpoints.web.exposure.include=pacekeeperadmin",
            "management.endpoint.pacekeeperadmin.access=unrestricted",
            "management.pacekeeper.page.enabled=true",
            "management.pacekeeper.page.allow-changes=true")
        .run();
  }

  private static HaNode node(String servers, String name) {
    return declare(ZooKeeperNode.builder(servers).cluster(Shop.CLUSTER).node(name)).join();
  }

  private static ZooKeeperNode.Builder declare(ZooKeeperNode.Builder node) {
    Function<String, Resource.Builder> service =
        id -> Resource.whileOpen(id, activation -> () -> {});
    return node.companion(Companion.OFF)
        .resource(service.apply("ledger").prefers("node1", 100).build())
        .resource(service.apply("billing").build())
        .resource(service.apply("search").build());
  }

  /** Returns what administrators write after each request, without the times and the tool. */
  private static List<String> documentsAfter(
      ZooKeeperClusterClient client, ThrowingConsumer<Request> tool) {
    List<String> states = new ArrayList<>();
    for (Request request : TABLE) {
      client.admin().clear("billing").applyAndWait(TIMEOUT); // Only waits for rest.
      Instant begun = Instant.now();
      tool.accept(request);
      List<Object> state = new ArrayList<>();
      for (Stored stored : client.documents()) {
        if (stored.document() instanceof DirectivesDocument all) {
          state.addAll(List.of(all.stopped(), all.locations(), notes(all.changes(), begun)));
        } else if (stored.document() instanceof NodeDocument node
            && stored.key().node().equals("node1")) {
          state.addAll(List.of(node.standby(), notes(node.changes(), begun)));
        } else if (stored.document() instanceof RequestsDocument open) {
          state.addAll(open.requests());
        }
      }
      states.add(
          request.pk()
              + ": "
              + state.stream()
                  .map(String::valueOf)
                  .filter(part -> part.length() > 2)
                  .sorted()
                  .toList()
                  .toString()
                  .replaceAll("\\d{4}-[\\d-]+T[\\d:.]+Z", "TIME"));
    }
    return states;
  }

  private static List<String> notes(List<ChangeNote> notes, Instant since) {
    return notes.stream()
        .filter(note -> !note.at().isBefore(since))
        .map(note -> note.by() + ": " + note.what())
        .toList();
  }

  private static Map<String, String> parse(String fields) {
    return new HashMap<>(Splitter.on(' ').withKeyValueSeparator('=').split(fields));
  }

  private static void call(int port, String fields) throws IOException, InterruptedException {
    Map<String, String> request = parse(fields);
    request.put("author", USER);
    HttpResponse<String> answer = post(port, "pacekeeperadmin", request);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
  }

  private static void click(int port, String fields) throws IOException {
    Map<String, String> request = parse(fields);
    // A preview is outdated if the cluster has acted meanwhile.
    HttpResponse<String> answer =
        await()
            .pollDelay(Duration.ZERO)
            .atMost(TIMEOUT)
            .until(
                () -> {
                  request.put(
                      "digest",
                      JSON.readTree(post(port, "pacekeeper-page/preview", request).body())
                          .path("digest")
                          .asText());
                  return post(port, "pacekeeper-page/begin", request);
                },
                response -> response.statusCode() != 412);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    String id = JSON.readTree(answer.body()).path("id").asText();
    URI result = answer.uri().resolve("result?id=" + id);
    assertThat(await().atMost(TIMEOUT).until(() -> get(result), body -> !body.contains("going")))
        .contains("\"state\":\"done\"");
  }

  private static String get(URI uri) throws IOException, InterruptedException {
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client
          .send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
          .body();
    }
  }

  private static HttpResponse<String> post(int port, String path, Map<String, String> body)
      throws IOException, InterruptedException {
    String origin = "http://localhost:" + port;
    return HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(URI.create(origin + "/actuator/" + path))
                .header("Origin", origin)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body)))
                .build(),
            HttpResponse.BodyHandlers.ofString());
  }
}
