package io.pacekeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.pacekeeper.agents.host.AgentCatalog;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.store.NodeConnection;
import io.pacekeeper.store.StoreSettings;
import io.pacekeeper.testkit.InMemoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** A line of pcs works as it is typed, or its refusal names the way of pk. */
@Tag("slow")
class PcsLinesTest {
  private static final String ADDRESS = "memory://pcs";
  private static final Duration SESSION = Duration.ofSeconds(30);

  private final List<HaNode> nodes = new ArrayList<>();
  @TempDir Path folder;

  @BeforeEach
  void startTwoNodes() {
    MemoryProvider.STORES.put(ADDRESS, InMemoryStore.create(SESSION));
    assumeTrue(
        Stream.of("ocf:pacemaker:Stateful", "ocf:heartbeat:Dummy", "fence_dummy")
            .allMatch(AgentCatalog.ofHost()::has),
        "skipped: resource-agents, pacemaker-resource-agents or fence-agents is not installed");
    StoreSettings settings = new StoreSettings(ADDRESS, null, null, null, null, Map.of());
    for (String name : List.of("node1", "node2")) {
      nodes.add(
          new NodeConnection(settings, SESSION, folder)
              .newBuilder()
              .node(name)
              .startupDelay(Duration.ZERO)
              .hostAgents(true)
              .agentFolder(folder)
              .join());
    }
  }

  @AfterEach
  void closeThem() {
    nodes.forEach(HaNode::close);
    MemoryProvider.STORES.remove(ADDRESS).close();
  }

  @TestFactory
  Stream<DynamicTest> eachLineDoesWhatTheTableSays() throws IOException {
    return Files.readAllLines(Path.of("src/test/resources/pcs-lines.txt")).stream()
        .filter(row -> !row.isBlank() && !row.startsWith("#"))
        .map(row -> List.of(row.split(" \\| ", -1)))
        .map(cells -> DynamicTest.dynamicTest(cells.get(0), () -> type(cells)));
  }

  private void type(List<String> cells) {
    if (cells.get(0).startsWith("soon ")) {
      await().atMost(SESSION).untilAsserted(() -> check(cells));
    } else {
      check(cells);
    }
  }

  private void check(List<String> cells) {
    String[] words =
        Stream.of(cells.get(0).replaceFirst("^soon ", "").split(" ", -1))
            .map(word -> word.replace("FOLDER", folder.toString()))
            .toArray(String[]::new);

    PkCall call = PkCall.pk(Map.of("PACEKEEPER_ZOOKEEPER", ADDRESS), words);

    String printed = (call.out() + call.err()).replaceAll("\\s+", " ");
    assertThat(call.status()).as("%s: %s", cells.get(0), printed).hasToString(cells.get(1));
    for (String text : cells.subList(2, cells.size())) {
      if (text.startsWith("!")) {
        assertThat(printed).as(cells.get(0)).doesNotContain(text.substring(1));
      } else {
        assertThat(printed).as(cells.get(0)).contains(text);
      }
    }
  }
}
