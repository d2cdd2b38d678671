package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import io.pacekeeper.api.Score;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An even spread of shards counts for less than a service that must not meet them. */
@Tag("slow")
@HaCluster(nodes = 3)
class ApartFromShardsTest {
  private final AtomicInteger starts = new AtomicInteger();
  private final AtomicInteger stops = new AtomicInteger();
  private volatile boolean broken;

  private final Resource.Builder tenant =
      Resource.whileOpen(
              "tenant",
              shard -> {
                starts.incrementAndGet();
                return () -> {
                  shard.timer().pause(ofSeconds(shard.instance() % 3));
                  stops.incrementAndGet();
                };
              })
          .shards(6);

  private final Resource.Builder web =
      Resource.whileOpen(
              "web",
              own -> {
                if (broken) {
                  throw new IllegalStateException("the port is taken");
                }
                return () -> {};
              })
          .colocate("tenant", -Score.INFINITY);

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shardsLeaveItANodeUnlessThatIsTheirLast(boolean grouped, TestCluster cluster) {
    cluster.start(node -> {
      if (grouped) {
        tenant.group("unit", 2);
        node.resource(
            Resource.whileOpen("cache", own -> () -> {}).shards(6).group("unit", 1).build());
      }
      node.resource(tenant.build()).resource(web.build());
    });
    cluster.advance(ofMinutes(1));
    assertThat(stops).hasValue(0);

    cluster.crash(cluster.awaitActive("web"));
    cluster.advance(ofSeconds(30));
    assertThat(cluster.activeOn("web"))
        .hasSize(1)
        .doesNotContainAnyElementsOf(cluster.activeOn("tenant"));

    cluster.crash(cluster.awaitActive("web"));
    cluster.advance(ofMinutes(1));
    assertThat(cluster.activeOn("web")).isEmpty();
    assertThat(stops).hasValue(3);
    assertThat(starts).hasValue(9);
  }

  @Test
  void theyDoNotComeAndGoBetweenItsAttempts(TestCluster cluster) {
    broken = true;
    cluster.start(node -> node.resource(tenant.build()).resource(web.build()));
    cluster.advance(ofSeconds(30));
    stops.set(0);
    cluster.advance(ofMinutes(4));
    assertThat(stops).hasValue(0);

    broken = false;
    cluster.awaitActive("web");
  }

  @Test
  void theyLeaveNoNodeToAServiceThatCannotStartAnyway(TestCluster cluster) {
    web.after("db");
    cluster.start(node ->
        node.resource(tenant.build())
            .resource(web.build())
            .resource(Resource.whileOpen("db", own -> () -> {}).build()));
    cluster.awaitActive("web");

    cluster.admin().disable("db").apply();
    cluster.advance(ofMinutes(1));

    assertThat(cluster.activeOn("tenant")).containsAll(cluster.nodes());
  }
}
