package io.pacekeeper.testkit.junit;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.pacekeeper.api.Resource;
import io.pacekeeper.jobs.HaJob;
import io.pacekeeper.jobs.Job;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The cluster ignores a constraint with an unknown id, but not in silence. */
@Isolated
class MisspeltDependencyTest {
  @AutoClose private final TestCluster cluster = TestCluster.inMemory(2);
  @AutoClose private final Warnings warnings = new Warnings();

  private static Resource.Builder service(String id) {
    return Resource.whileOpen(id, activation -> () -> {});
  }

  @Test
  void theLogWarnsOnceAndTheTestFails() {
    cluster.start(node ->
        node.resource(service("database").build())
            .resource(service("ledger").after("databse").build()));
    cluster.node(cluster.awaitActive("ledger")).release("ledger");
    cluster.advance(ofMinutes(1));

    assertThat(warnings.containing("ledger starts after databse")).hasSize(1);
    assertThatThrownBy(cluster::close)
        .isInstanceOf(AssertionError.class)
        .hasMessageStartingWith("a constraint of ledger names databse, which no node");
  }

  public static class Warming {
    @HaJob(value = "warm", cron = "-")
    public void warm() {}
  }

  @Test
  void aJobThatIsTurnedOffIsNoMistake() {
    cluster.start(node -> {
      node.resource(service("ledger").after("warm").build());
      Job.annotated(new Warming()).forEach(node::resource);
    });

    assertThatCode(cluster::close).doesNotThrowAnyException();
  }

  @Test
  void aGroupThatOnlyALaterNodeBringsIsNoMistake() {
    cluster.start(node -> node.resource(service("ledger").colocate("data", 100).build()));
    cluster.addNode(node -> node.resource(service("database").group("data", 1).build()));

    assertThatCode(cluster::close).doesNotThrowAnyException();
  }
}
