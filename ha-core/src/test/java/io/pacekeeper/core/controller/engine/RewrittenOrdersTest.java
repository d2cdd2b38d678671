package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.OrdersDocument;
import io.pacekeeper.core.document.Transaction;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The DC writes damaged orders again. */
class RewrittenOrdersTest {
  /** An agent whose start has not begun would get no lists of its peers. */
  @Test
  void theyKeepWhatInstancesKnowOfTheirClone() {
    TinyCluster cluster = new TinyCluster();
    ResourceDefinition cache =
        Resource.of("cache", () -> null)
            .cloned(clone -> clone.max(2))
            .notifications(Duration.ofSeconds(5))
            .build()
            .definition();
    cluster.join("n1", cache);
    cluster.join("n2", cache);
    cluster.pass(Duration.ofSeconds(5));
    DocumentKey key = DocumentKey.orders("n2");
    cluster.writes.clear();

    cluster.corrupt(key);
    cluster.pass(Duration.ofSeconds(1));

    assertThat(cluster.writes.stream().flatMap(write -> write.transaction().steps().stream()))
        .filteredOn(step -> step instanceof Transaction.Set && step.key().equals(key))
        .map(step -> (OrdersDocument) ((Transaction.Set) step).document())
        .isNotEmpty()
        .allSatisfy(orders -> assertThat(orders.clones()).containsKey("cache"));
  }
}
