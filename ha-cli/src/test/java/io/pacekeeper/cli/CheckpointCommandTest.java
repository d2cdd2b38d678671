package io.pacekeeper.cli;

import static io.pacekeeper.cli.advice.Advice.advised;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.CheckpointRefusedException;
import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceAgent;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.store.NodeConnection;
import io.pacekeeper.store.StoreSettings;
import io.pacekeeper.testkit.InMemoryStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code pk checkpoint}, and what becomes of a service whose checkpoints are damaged. */
@Timeout(120)
class CheckpointCommandTest {
  private static final String ADDRESS = "memory://checkpoints";
  private static final DocumentKey KEY = DocumentKey.checkpoints("ledger");

  private final InMemoryStore store = InMemoryStore.create(Duration.ofSeconds(30));
  private final List<Checkpoints> started = new CopyOnWriteArrayList<>();
  private HaNode node;

  @BeforeEach
  void start(@TempDir Path folder) throws InterruptedException {
    MemoryProvider.STORES.put(ADDRESS, store);
    StoreSettings settings = new StoreSettings(ADDRESS, null, null, null, null, Map.of());
    node =
        new NodeConnection(settings, Duration.ofSeconds(30), folder)
            .newBuilder()
            .node("node1")
            .startupDelay(Duration.ZERO)
            .warmup(false)
            .resource(
                Resource.whileOpen(
                        "ledger",
                        activation -> {
                          started.add(activation.checkpoints());
                          return () -> {};
                        })
                    .checkpoints()
                    .build())
            .start();
    assertThat(node.awaitActive("ledger", ShopCluster.TIMEOUT)).isTrue();
    started.get(0).save(Map.of("offset", "17", "note", "two\nlines"));
  }

  @AfterEach
  void close() {
    node.close();
    MemoryProvider.STORES.remove(ADDRESS).close();
  }

  private static PkCall pk(String... arguments) {
    return PkCall.pk(Map.of("PACEKEEPER_ZOOKEEPER", ADDRESS), arguments);
  }

  @Test
  void theyAreShownAndReset() {
    assertThat(pk("checkpoint").out())
        .startsWith("ledger (saved ")
        .endsWith(")\n  note = \"two\\nlines\"\n  offset = \"17\"\n");
    assertThat(pk("checkpoint", "show", "ledger", "--json").out())
        .containsIgnoringWhitespaces("\"instance\":null", "\"offset\":\"17\"");
    assertThat(pk("checkpoint", "show", "ledger:1").err()).contains("name ledger");
    assertThat(pk("checkpoint", "reset", "ledger").err()).contains("may be active on node1");

    pk("resource", "disable", "ledger", "--wait");

    assertThat(pk("checkpoint", "reset", "ledger").out())
        .isEqualTo("deleted the checkpoints of ledger\n");
    assertThat(pk("checkpoint", "show").out()).isEqualTo("no checkpoints\n");
    assertThat(pk("history").out()).contains("checkpoints of ledger reset");
  }

  @Test
  void aServiceNeverStartsWithoutCheckpointsThatAreUnreadable() throws InterruptedException {
    store.corrupt(KEY, "no JSON");

    assertThatThrownBy(() -> started.get(0).save("offset", "18"))
        .isInstanceOf(CheckpointRefusedException.class);
    await()
        .atMost(ShopCluster.TIMEOUT)
        .until(() ->
            started.size() > 1
                || node.status().toText().contains("HaException: checkpoints/ledger"));
    assertThat(started).hasSize(1);
    String status = pk("status").out();
    assertThat(pk("checkpoint").out()).isEqualTo("ledger (cannot be read: no JSON)\n");

    pk("resource", "disable", "ledger", "--wait");
    assertThat(pk(advised("pk checkpoint reset", status)).err()).isEmpty();
    pk("resource", "cleanup", "ledger");
    pk("resource", "enable", "ledger");
    assertThat(node.awaitActive("ledger", ShopCluster.TIMEOUT)).isTrue();
    assertThat(started.get(1).all()).isEmpty();
  }

  @Test
  void anAdministratorCannotGiveThemTwoOwners() {
    ResourceAgent replica =
        new ResourceAgent() {
          @Override
          public void start(Activation activation) {}

          @Override
          public void promote(Activation activation) {}

          @Override
          public void stop() {}
        };
    node.add(
        Resource.of("db", () -> replica)
            .promotable(clone -> {})
            .targetRole(TargetRole.STOPPED)
            .checkpoints()
            .build());
    await().atMost(ShopCluster.TIMEOUT).until(() -> node.status().resources().size() > 1);

    assertThat(pk("resource", "meta", "db", "promoted-max=2", "target-role=Started").err())
        .isEmpty();

    await()
        .atMost(ShopCluster.TIMEOUT)
        .until(() -> node.status().toText().contains("set promoted-max to 1"));
  }

  @Test
  void theyEndWithTheirCluster() {
    node.close();

    assertThat(pk("cluster", "destroy", "--force").err()).isEmpty();

    assertThat(store.read(KEY)).isNull();
  }
}
