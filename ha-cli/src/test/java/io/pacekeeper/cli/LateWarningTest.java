package io.pacekeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.LeaseDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.OrderNumber;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.PromotionState;
import io.pacekeeper.core.document.PromotionState.Stage;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.store.ClusterFollower;
import io.pacekeeper.testkit.InMemoryStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A warning that comes with time alone reaches pk and whoever follows the cluster, as the page
 * does.
 */
@Timeout(30)
@Tag("slow")
class LateWarningTest {
  private static final String ADDRESS = "memory://late";
  private static final Duration LONG = Duration.ofMinutes(10);

  private final InMemoryStore store = InMemoryStore.create(LONG);

  @AfterEach
  void close() {
    MemoryProvider.STORES.remove(ADDRESS);
    store.close();
  }

  @Test
  void theGraceOfAStandbyEndsWhileNoDocumentChanges() throws InterruptedException {
    MemoryProvider.STORES.put(ADDRESS, store);
    ResourceDefinition db =
        Resource.whileOpen("db", activation -> () -> {})
            .promotable(clone -> {})
            .build()
            .definition();
    store.write(
        DocumentKey.CONFIG,
        ConfigDocument.EMPTY.withApplications(
            ImmutableSortedMap.of(
                "shop", new ConfigDocument.Application(1, ImmutableSortedMap.of("db", db)))));
    writeNode("node1", new PromotionState(Stage.PROMOTED, 1, 1));
    writeNode("node2", new PromotionState(Stage.UNPROMOTED, 0, -1));

    try (ClusterFollower follower =
        new ClusterFollower("the memory", LONG, filter -> store.newLayer())) {
      ClusterStatus status;
      do {
        status = follower.next().status();
      } while (status.warnings().stream().noneMatch(text -> text.contains("standby")));
      assertThat(status.problems()).anyMatch(problem -> problem.startsWith("no standby of db"));
    }
    assertThat(PkCall.pk(Map.of("PACEKEEPER_ZOOKEEPER", ADDRESS), "status", "--json").out())
        .containsPattern("\"kind\" ?: ?\"no_standby\"");
  }

  private void writeNode(String node, PromotionState role) {
    Instant since = Instant.now().minusSeconds(28);
    OrderNumber number = new OrderNumber(1, 1);
    ResourceState state =
        new ResourceState(ResourceState.Phase.STARTED, number.token(), 0, null, since, role);
    store.write(
        DocumentKey.member(node),
        new MemberDocument(
            node, node, 1, "test", since, ImmutableSortedSet.of("db"), ImmutableSortedMap.of()));
    store.write(
        DocumentKey.lease(node),
        new LeaseDocument(LeaseDocument.State.HELD, node, LONG, LONG.dividedBy(10)));
    store.write(
        DocumentKey.orders(node),
        new OrdersDocument(node, number, List.of(), ImmutableSortedSet.of(), false));
    store.write(
        DocumentKey.report(node),
        new ReportDocument(node, number, false, ImmutableSortedMap.of("db", state)));
  }
}
