package io.pacekeeper.core.controller.engine;

import static io.pacekeeper.core.controller.engine.Deployments.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.Effect;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.engine.TinyCluster.Node;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Who has the capacity of an instance between its stop and its next start. */
class RoomOfRestartsTest {
  private final TinyCluster cluster = new TinyCluster();

  @Test
  void shardsLeaveTheRoomOfACloneThatIsRetried() {
    ResourceDefinition cache = service("cache", it -> it.utilization("cpu", 1).cloned(clone -> {}));
    ResourceDefinition tenant = service("tenant", it -> it.utilization("cpu", 1).shards(6));
    setCapacity(7);
    cluster.join("n1", cache, tenant);
    cluster.pass(Duration.ofSeconds(10));
    setCapacity(2);
    Node small = cluster.add("n2", cache, tenant);
    small.service =
        call ->
            call.operation() == Operation.START && call.resource().equals("cache")
                ? "refused"
                : null;
    small.connect();
    cluster.pass(Duration.ofSeconds(45));
    assertThat(small.active).hasSize(1);

    small.service = call -> null;
    cluster.pass(Duration.ofSeconds(31));
    assertThat(small.active).hasSize(2).containsKey("cache");
  }

  @Test
  void aRestartKeepsItsRoomUntilItsNodeKnowsOfTheMove() {
    ResourceDefinition db =
        service("db", it -> it.utilization("cpu", 1).priority(1).prefers("n3", 100));
    ResourceDefinition web = service("web", it -> it.utilization("cpu", 1));
    setCapacity(1);
    cluster.join("n1");
    Node late = cluster.join("n2", db, web);
    cluster.pass(Duration.ofSeconds(10));
    late.holdsOperations = true;
    late.tell(new Input.ServiceFailed("db", late.active.get("db"), "it broke"));
    cluster.pass(Duration.ofSeconds(2));

    late.paused = true;
    late.finish(late.held.remove(0));
    cluster.join("n3", db, web);
    cluster.pass(Duration.ofSeconds(2));
    late.paused = false;
    cluster.pass(Duration.ofSeconds(2));
    assertThat(late.held).extracting(Effect.RunOperation::resource).containsExactly("db");

    late.holdsOperations = false;
    List.copyOf(late.held).forEach(late::finish);
    cluster.pass(Duration.ofSeconds(5));
    assertThat(late.active).containsOnlyKeys("web");
  }

  private void setCapacity(int cpu) {
    cluster.options =
        it -> it.withCapacity("cpu", cpu).withClusterProperty("placement-strategy", "utilization");
  }
}
