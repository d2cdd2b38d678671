package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Resource;
import io.pacekeeper.runtime.NodeBuilder;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A second node joins while the first is in a start of 45 s. */
@Tag("slow")
class SlowStartsTest {
  @AutoClose private final TestCluster cluster = TestCluster.inMemory(1);
  private final List<String> events = new CopyOnWriteArrayList<>();

  @Test
  void aPreferenceWaitsForTheStart() {
    grow(node -> node.resource(service("master", 45).prefers("node2", 100).build()));

    assertThat(events).isEmpty();
    assertThat(cluster.node("node1").explain("master").summary())
        .contains("would interrupt a start");

    cluster.advance(ofMinutes(2));
    assertThat(events).containsExactly("started master", "stopped master", "started master");
    assertThat(cluster.activeOn("master")).containsExactly("node2");
  }

  @Test
  void aGroupWaitsForItsSlowMemberWhileOthersMove() {
    grow(node ->
        node.resource(service("disk", 0).group("pair", 1).prefers("node2", 100).build())
            .resource(service("master", 45).group("pair", 2).build())
            .resource(service("mail", 0).prefers("node2", 100).build()));

    assertThat(events).contains("stopped mail").doesNotContain("stopped disk");

    cluster.advance(ofMinutes(2));
    assertThat(events).doesNotContain("interrupted master");
    assertThat(cluster.activeOn("master")).containsExactly("node2");
  }

  @Test
  void theBalanceOfShardsWaitsForTheirStarts() {
    grow(node -> node.resource(service("tenant", 45).shards(2).build()));
    cluster.advance(ofMinutes(3));

    assertThat(events).doesNotContain("interrupted tenant").containsOnlyOnce("stopped tenant");
  }

  @Test
  void anAdministratorsMoveInterruptsTheStart() {
    grow(node -> node.resource(service("master", 45).prefers("node2", 100).build()));

    cluster.admin().move("master", "node2").apply();
    cluster.advance(ofSeconds(5));

    assertThat(events).containsExactly("interrupted master", "started master");
  }

  @Test
  void theMoveOfANeighbourDoesNotInterruptTheStart() {
    grow(node ->
        node.resource(service("db", 0).build())
            .resource(service("web", 0).after("db").build())
            .resource(service("master", 45).after("db").prefers("node2", 100).build()));

    cluster.admin().move("web", "node2").apply();
    cluster.advance(ofSeconds(5));

    assertThat(events).contains("stopped web").doesNotContain("interrupted master");
  }

  private void grow(Consumer<NodeBuilder<?>> release) {
    cluster.start(release);
    cluster.advance(ofSeconds(5));
    cluster.addNode(release);
    cluster.advance(ofSeconds(10));
  }

  private Resource.Builder service(String id, int seconds) {
    return Resource.whileOpen(
            id,
            activation -> {
              try {
                activation.timer().pause(ofSeconds(seconds));
              } catch (InterruptedException e) {
                events.add("interrupted " + id);
                throw e;
              }
              events.add("started " + id);
              return () -> events.add("stopped " + id);
            })
        .startTimeout(ofMinutes(10));
  }
}
