package io.pacekeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.base.Splitter;
import io.pacekeeper.api.admin.Change;
import io.pacekeeper.api.admin.ClusterAdmin;
import io.pacekeeper.core.document.ChangeNote;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.RequestsDocument;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.web.ClusterPage;
import io.pacekeeper.web.PageServer;
import io.pacekeeper.zookeeper.ZooKeeperClusterClient;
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
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A request gives the same documents through {@code pk}, the web page and {@link ClusterAdmin}. */
@Timeout(120)
class SameChangesTest {
  private static final String USER = System.getProperty("user.name");
  private static final Duration HOUR = Duration.ofHours(1);
  private static final ObjectMapper JSON = new ObjectMapper();

  /** One request in the words of each tool. */
  private record Request(String pk, String page, Function<ClusterAdmin, Change> java) {}

  /** The requests leave the cluster as they have found it. */
  private static final List<Request> TABLE =
      List.of(
          new Request(
              "resource move ledger node2 --sticky",
              "verb=move resource=ledger node=node2 minutes=0",
              admin -> admin.move("ledger", "node2").sticky()),
          new Request(
              "resource clear ledger",
              "verb=clear resource=ledger",
              admin -> admin.clear("ledger")),
          new Request(
              "resource move search node1",
              "verb=move resource=search node=node1 sticky=false",
              admin -> admin.move("search", "node1")),
          new Request(
              "resource ban search node1 --for 1h",
              "verb=ban resource=search node=node1 minutes=60",
              admin -> admin.ban("search", "node1").lasting(HOUR)),
          new Request(
              "resource clear search",
              "verb=clear resource=search",
              admin -> admin.clear("search")),
          new Request(
              "resource disable billing --reason upgrade",
              "verb=disable resource=billing reason=upgrade",
              admin -> admin.disable("billing").because("upgrade")),
          new Request(
              "resource enable billing",
              "verb=enable resource=billing",
              admin -> admin.enable("billing")),
          new Request(
              "resource cleanup billing",
              "verb=cleanup resource=billing",
              admin -> admin.cleanup("billing")),
          new Request(
              "node standby node1 --for 1h",
              "verb=standby node=node1 minutes=60",
              admin -> admin.standby("node1").lasting(HOUR)),
          new Request(
              "node unstandby node1",
              "verb=unstandby node=node1",
              admin -> admin.endStandby("node1")));

  @Test
  void eachRequestGivesTheSameDocuments(@TempDir Path folder) {
    try (ShopCluster shop = new ShopCluster(folder);
        ZooKeeperClusterClient client =
            ZooKeeperClusterClient.builder(shop.connectString()).connect();
        PageServer page =
            PageServer.start(
                ClusterPage.builder(shop.connectString()).allowChanges(true).build(), 0)) {
      ClusterAdmin ofNode = shop.node(0).admin().as(USER);
      client.admin().move("search", "node3").apply();

      List<String> byPk = documentsAfter(client, request -> shop.done(request.pk().split(" ", -1)));

      assertThat(byPk).anyMatch(state -> state.contains("cli-ban-search-on-node1"));
      assertThat(documentsAfter(client, request -> click(page, request.page()))).isEqualTo(byPk);
      assertThat(documentsAfter(client, request -> request.java().apply(ofNode).apply()))
          .isEqualTo(byPk);
      assertThat(shop.twice).isEmpty();
    }
  }

  /** Returns what administrators write after each request, without the times and the tool. */
  private static List<String> documentsAfter(
      ZooKeeperClusterClient client, Consumer<Request> tool) {
    List<String> states = new ArrayList<>();
    for (Request request : TABLE) {
      client.admin().clear("billing").applyAndWait(ShopCluster.TIMEOUT); // Only waits for rest.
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

  private static void click(PageServer page, String fields) {
    Map<String, String> request =
        new HashMap<>(Splitter.on(' ').withKeyValueSeparator('=').split(fields));
    // A preview is outdated if the cluster has acted meanwhile.
    HttpResponse<String> answer =
        await()
            .pollDelay(Duration.ZERO)
            .atMost(ShopCluster.TIMEOUT)
            .until(
                () -> {
                  request.put(
                      "digest",
                      JSON.readTree(post(page, "preview", request).body()).path("digest").asText());
                  return post(page, "change", request);
                },
                response -> response.statusCode() != 412);
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
  }

  private static HttpResponse<String> post(PageServer page, String path, Map<String, String> body)
      throws IOException, InterruptedException {
    String origin = "http://localhost:" + page.port();
    return HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(URI.create(origin + "/" + path))
                .header("Origin", origin)
                .POST(HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body)))
                .build(),
            HttpResponse.BodyHandlers.ofString());
  }
}
