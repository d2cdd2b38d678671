package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.LocationConstraint;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.Fixtures;
import io.pacekeeper.core.controller.engine.TinyCluster.Node;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.FencingOptions;
import io.pacekeeper.core.document.NoQuorumPolicy;
import io.pacekeeper.core.document.ResourceLocation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Numbers as large and as small as there are, in declarations and in the configuration. */
class AbsurdNumbersTest {
  private static final Duration FOR_EVER = Duration.ofSeconds(Long.MAX_VALUE);

  private final TinyCluster cluster = new TinyCluster();

  private static ResourceDefinition absurd(String id, int number) {
    return Resource.of(
            id,
            () -> {
              throw new IllegalStateException("nothing runs here");
            })
        .priority(number)
        .stickiness(number)
        .migrationThreshold(Integer.MAX_VALUE)
        .failureTimeout(FOR_EVER)
        .start(FOR_EVER, OnFail.RESTART)
        .stop(FOR_EVER, OnFail.FENCE)
        .monitor(Duration.ofSeconds(1), FOR_EVER)
        .monitor(FOR_EVER, FOR_EVER)
        .utilization("memory", Integer.MAX_VALUE)
        .group("g", number)
        .prefers("a", number)
        .build()
        .definition();
  }

  @Test
  void noNodeEndsAndEverythingRuns() {
    ResourceDefinition small = absurd("small", Integer.MIN_VALUE);
    ResourceDefinition large = absurd("large", Integer.MAX_VALUE);
    cluster.join("a", small, large);
    cluster.join("b", small, large);
    cluster.pass(Duration.ofSeconds(5));
    assertThat(cluster.activeTimes()).containsOnlyKeys("small", "large");

    ClusterOptions options =
        Fixtures.clusterOptions(
            true,
            false,
            false,
            true,
            FOR_EVER,
            FencingOptions.DEFAULTS,
            NoQuorumPolicy.STOP,
            FOR_EVER);
    cluster.write(
        DocumentKey.CONFIG,
        cluster
            .read(DocumentKey.CONFIG, ConfigDocument.class)
            .withOptions(options)
            .withConstraints(
                List.of(
                    new ResourceLocation(
                        "l", "small", LocationConstraint.onNode("a", 1), Instant.MAX))));
    Node home = cluster.home("small");
    home.service = call -> call.operation() == Operation.MONITOR ? "it is ill" : null;
    cluster.pass(Duration.ofSeconds(5));
    home.service = call -> null;
    cluster.pass(Duration.ofSeconds(20));

    assertThat(cluster.nodes.values()).noneMatch(node -> node.dead);
    assertThat(cluster.activeTimes()).containsOnlyKeys("small", "large");
    assertThat(cluster.nodes.values())
        .flatExtracting(node -> node.events)
        .noneMatch(event -> event.describe().contains("cannot decide"));
  }
}
