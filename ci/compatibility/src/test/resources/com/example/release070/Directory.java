package com.example.release070;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.pacekeeper.api.Activation;
import io.pacekeeper.api.ActiveInstance;
import io.pacekeeper.api.Companion;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ServiceLocation;
import io.pacekeeper.postgresql.PostgresCluster;
import io.pacekeeper.postgresql.PostgresNode;
import io.pacekeeper.runtime.NodeBuilder;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** A client that is no node finds a service, and hears when it stops. */
public final class Directory {
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Map<String, String> ADDRESS = Map.of("address", "ledger.example.com:8080");

  private Directory() {}

  /** Runs a node and the client in an empty database. */
  public static void runOnPostgres(String url) {
    try (HaNode node = join(PostgresNode.builder(url));
        PostgresCluster client = PostgresCluster.connect(url, "shop")) {
      follow(node, client::locate, client::addListener);
    }
  }

  static HaNode join(NodeBuilder<?> node) {
    return node.cluster("shop")
        .node("node1")
        .companion(Companion.OFF)
        .shutdownHook(false)
        .startupDelay(Duration.ZERO)
        .resource(Resource.whileOpen("ledger", Directory::open).build())
        .join();
  }

  static void follow(
      HaNode node,
      Function<String, ServiceLocation> locate,
      BiConsumer<String, Consumer<ServiceLocation>> listen) {
    AtomicReference<ServiceLocation> heard = new AtomicReference<>();
    listen.accept("ledger", heard::set);
    await()
        .atMost(MINUTE)
        .untilAsserted(
            () -> {
              ServiceLocation location = locate.apply("ledger");
              assertThat(location.stale()).isFalse();
              assertThat(location.active().map(ActiveInstance::node)).hasValue("node1");
              assertThat(location.active().map(ActiveInstance::published)).hasValue(ADDRESS);
              assertThat(heard).hasValue(location);
            });

    node.admin().disable("ledger").applyAndWait(MINUTE);

    await().atMost(MINUTE).until(() -> heard.get().instances().isEmpty());
    assertThat(locate.apply("ledger").active()).isEmpty();
  }

  private static AutoCloseable open(Activation activation) {
    ADDRESS.forEach(activation::publish);
    return () -> {};
  }
}
