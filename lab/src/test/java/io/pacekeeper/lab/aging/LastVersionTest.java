package io.pacekeeper.lab.aging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Checkpoints;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.cli.Pk;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.Stored;
import io.pacekeeper.programs.ChildJvm;
import io.pacekeeper.runtime.NodeBuilder;
import io.pacekeeper.store.ClusterClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The version of a document has 32 bits in both stores.
 *
 * <p>The test lets checkpoints and a lease reach that limit of writes.
 */
@Tag("thorough")
@Isolated
class LastVersionTest {
  private static final ConditionFactory SOON = await().atMost(Duration.ofSeconds(40));
  private static final Duration LEASE = Duration.ofSeconds(5);

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"ZooKeeper", "PostgreSQL"})
  void checkpointsAtTheirLastVersionRefuseSavesUntilABackupIsRestored(String kind)
      throws Exception {
    String backup = folder.resolve("shop.backup").toString();
    try (RealStore old = RealStore.start(kind, folder);
        HaNode node =
            node(old, "a").resource(saving("importer")).resource(saving("mailer")).join()) {
      Checkpoints importer = checkpoints(node, "importer");
      old.setVersion(DocumentKey.checkpoints("importer"), Integer.MAX_VALUE - 1);

      importer.save("offset", "last");

      assertThatThrownBy(() -> importer.save("offset", "beyond"))
          .hasMessageContaining(
              "checkpoints/importer has reached the limit of 2,147,483,647 writes")
          .hasMessageContaining("restore a backup into a new store");
      checkpoints(node, "mailer").save("offset", "unharmed");
      pk("cluster", "backup", backup, "--store", old.address());
    }

    try (RealStore fresh = RealStore.start(kind, folder)) {
      pk("cluster", "restore", backup, "--store", fresh.address(), "--source-is-dead");
      try (HaNode node = node(fresh, "a").resource(saving("importer")).join()) {
        Checkpoints importer = checkpoints(node, "importer");
        assertThat(importer.all()).isEqualTo(Map.of("offset", "last"));
        importer.save("offset", "beyond");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ZooKeeper", "PostgreSQL"})
  void aLeaseAtItsLastVersionEndsAndNothingRunsTwice(String kind) throws Exception {
    AtomicInteger running = new AtomicInteger();
    AtomicInteger most = new AtomicInteger();
    Resource ledger =
        Resource.whileOpen(
                "ledger",
                activation -> {
                  most.accumulateAndGet(running.incrementAndGet(), Math::max);
                  return running::decrementAndGet;
                })
            .prefers("old", 1_000)
            .build();
    try (RealStore store = RealStore.start(kind, folder);
        HaNode young =
            node(store, "young").lease(LEASE).resource(ledger).resource(saving("mailer")).join();
        HaNode old = node(store, "old").lease(LEASE).resource(ledger).join();
        ClusterClient client = store.connect()) {
      SOON.until(() -> old.isActive("ledger") && young.isActive("mailer"));

      store.setVersion(DocumentKey.lease("old"), Integer.MAX_VALUE - 1);

      SOON.until(() -> !old.isActive("ledger"));
      SOON.during(LEASE.multipliedBy(2)).until(() -> most.get() == 1);
      assertThat(young.isActive("mailer")).as("the service of the other node").isTrue();
      assertThat(client.read(DocumentKey.lease("old")))
          .extracting(Stored::version)
          .isEqualTo(Integer.MAX_VALUE);
    }
  }

  private static NodeBuilder<?> node(RealStore store, String name) {
    return RealStore.node(store.address(), name)
        .companion(Companion.OFF)
        .warmup(false)
        .drainTimeout(LEASE);
  }

  private static Resource saving(String id) {
    return Resource.whileOpen(id, activation -> () -> {}).checkpoints().build();
  }

  private static Checkpoints checkpoints(HaNode node, String id) {
    SOON.until(() -> node.isActive(id));
    return node.activation(id).orElseThrow().checkpoints();
  }

  private void pk(String... arguments) throws IOException, InterruptedException {
    ChildJvm.Ended ended = ChildJvm.run(folder, Pk.class, arguments);
    assertThat(ended.status()).as(ended.output()).isZero();
  }
}
