package com.example.release080;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Role;
import io.pacekeeper.api.ServiceLocation;
import io.pacekeeper.postgresql.PostgresCluster;
import io.pacekeeper.postgresql.PostgresNode;
import io.pacekeeper.runtime.NodeBuilder;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;

/** A client that starts before its cluster exists hears of the primary, and stops listening. */
public final class EarlyClient {
  private EarlyClient() {}

  /** Runs the client, and then a node, in an empty database. */
  public static void runOnPostgres(String url) {
    try (PostgresCluster client = PostgresCluster.start(url, "shop")) {
      hearOfThePrimary(PostgresNode.builder(url), client::addListener, client::removeListener);
    }
  }

  static void hearOfThePrimary(
      NodeBuilder<?> builder,
      BiConsumer<String, Consumer<ServiceLocation>> add,
      BiPredicate<String, Consumer<ServiceLocation>> remove) {
    AtomicReference<String> primary = new AtomicReference<>();
    Consumer<ServiceLocation> listener =
        location -> primary.set(location.primary().map(ActiveInstance::node).orElse(null));
    add.accept("store", listener);

    try (HaNode node =
        builder
            .cluster("shop")
            .node("node1")
            .companion(Companion.OFF)
            .shutdownHook(false)
            .startupDelay(Duration.ZERO)
            .resource(Store.monitoredAs(Role.PROMOTED))
            .join()) {
      await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(() -> assertThat(primary).hasValue("node1"));
      assertThat(node.role("store")).hasValue(Role.PROMOTED);
    }

    assertThat(remove.test("store", listener)).isTrue();
    assertThat(remove.test("store", listener)).isFalse();
  }
}
