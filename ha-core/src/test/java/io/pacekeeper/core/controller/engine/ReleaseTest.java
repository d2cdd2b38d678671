package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ClusterEvent;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.engine.TinyCluster.Node;
import io.pacekeeper.core.document.AnswersDocument;
import io.pacekeeper.core.document.DocumentKey;
import io.pacekeeper.core.document.NodeRequest;
import io.pacekeeper.core.document.ReportDocument;
import io.pacekeeper.core.document.RequestsDocument;
import io.pacekeeper.core.scheduler.Scenario;
import io.pacekeeper.core.status.Forecast;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** What becomes of a resource that the application of its node gives up. */
class ReleaseTest {
  private static final ResourceDefinition A =
      Resource.of("a", () -> null).prefers("n1", 100).build().definition();

  private final TinyCluster cluster = new TinyCluster();
  private final List<String> starts = new ArrayList<>();

  private void join(String... names) {
    for (String name : names) {
      Node node = cluster.add(name, A);
      node.service =
          call -> {
            starts.add(call.operation().name().toLowerCase(Locale.ROOT) + " " + name);
            return null;
          };
      node.connect();
    }
    pass(5);
  }

  private void pass(long seconds) {
    cluster.pass(Duration.ofSeconds(seconds));
  }

  private String home() {
    return cluster.home("a").name;
  }

  private void release() {
    Node node = cluster.home("a");
    node.tell(new Input.ServiceReleased("a", node.active.get("a")));
  }

  /** Has the service end by itself, as a body that returns. */
  private void end() {
    Node node = cluster.home("a");
    node.tell(new Input.ServiceFailed("a", node.active.get("a"), "it returned"));
  }

  private ReportDocument report(String node) {
    return cluster.read(DocumentKey.report(node), ReportDocument.class);
  }

  @Test
  void itGoesToAnotherNodeAndComesBackWhenTheTimeIsOver() {
    join("n1", "n2");
    assertThat(home()).isEqualTo("n1");

    release();
    pass(1);
    assertThat(home()).isEqualTo("n2");
    pass(590);
    assertThat(home()).isEqualTo("n2");

    pass(15);
    assertThat(home()).isEqualTo("n1");
    assertThat(report("n1").released()).isEmpty();
  }

  @Test
  void itStaysIfNoOtherNodeCanRunIt() {
    join("n1");

    release();
    pass(60);

    assertThat(starts).containsExactly("start n1");
  }

  @Test
  void itGoesAsSoonAsThereIsAnotherNode() {
    join("n1");
    release();
    pass(60);

    join("n2");

    assertThat(home()).isEqualTo("n2");
  }

  @Test
  void itComesBackWhenTheOtherNodeDies() {
    join("n1", "n2");
    release();
    pass(5);

    cluster.node("n2").kill();
    pass(15);

    assertThat(home()).isEqualTo("n1");
    assertThat(report("n1").released()).isEmpty();
  }

  @Test
  void everyNodeGetsItsTurn() {
    join("n1", "n2", "n3");
    List<String> homes = new ArrayList<>();
    for (int i = 0; i < 7; i++) {
      homes.add(home());
      release();
      pass(1);
    }

    assertThat(homes).containsExactly("n1", "n2", "n3", "n1", "n2", "n3", "n1");
  }

  @Test
  void whatEndsAfterItsReleaseHasNotFailed() {
    join("n1", "n2");

    release();
    end();
    pass(1);

    assertThat(home()).isEqualTo("n2");
    assertNothingFailed();
  }

  @Test
  void whatEndsAfterItsReleaseIsStartedAgainIfNoOtherNodeCanRunIt() {
    join("n1");

    release();
    end();
    pass(1);

    assertThat(starts).containsExactly("start n1", "stop n1", "start n1");
    assertNothingFailed();
    assertThat(report("n1").released()).isEmpty();
  }

  private void assertNothingFailed() {
    assertThat(cluster.node("n1").events).noneMatch(ClusterEvent.OperationFailed.class::isInstance);
    assertThat(report("n1").resources().values()).allMatch(state -> state.failcount() == 0);
  }

  @Test
  void whatEndsAgainAndAgainSoonAfterItsStartIsDelayed() {
    join("n1");
    int[] times = {0};
    Node node = cluster.node("n1");
    node.service =
        call -> {
          if (call.operation() == Operation.START) {
            times[0]++;
            node.tell(new Input.ServiceReleased("a", call.token()));
            node.tell(new Input.ServiceFailed("a", call.token(), "it returned"));
          }
          return null;
        };
    release();
    end();

    pass(60);

    assertThat(times[0]).isBetween(5, 15);
  }

  @Test
  void theReleaseOfAnEarlierActivationChangesNothing() {
    join("n1", "n2");
    Node node = cluster.node("n1");

    node.tell(new Input.ServiceReleased("a", node.active.get("a") - 1));
    pass(5);

    assertThat(home()).isEqualTo("n1");
    assertThat(report("n1").released()).isEmpty();
  }

  @Test
  void aCleanupEndsIt() {
    join("n1", "n2");
    release();
    pass(5);
    assertThat(home()).isEqualTo("n2");

    cluster.write(
        DocumentKey.requests("n1"),
        new RequestsDocument(
            List.of(
                new NodeRequest(
                    "r1", NodeRequest.Kind.CLEANUP, "a", "", "ann", cluster.now().wall()))));
    pass(5);

    assertThat(home()).isEqualTo("n1");
    assertThat(cluster.read(DocumentKey.answers("n1"), AnswersDocument.class).answers())
        .singleElement()
        .asString()
        .contains("the node may run again what it had released: a");
  }

  @Test
  void whatAnAdministratorMovesBackStays() {
    Cib cib =
        Scenario.parse("node n1 released=a:1\nnode n2\nresource a\nstate a n2 started")
            .cib(Comparator.naturalOrder());

    Cib moved = Forecast.activeOn(cib, "a", "n1");

    assertThat(Forecast.of(cib, Scenario.NOW).nodeOf("a")).isEqualTo("n2");
    assertThat(Forecast.of(moved, Scenario.NOW).nodeOf("a")).isEqualTo("n1");
  }

  @Test
  void aNewDcKeepsToIt() {
    join("n3", "n1", "n2");
    assertThat(home()).isEqualTo("n1");
    release();
    pass(5);
    assertThat(home()).isEqualTo("n2");

    cluster.node("n3").kill();
    pass(30);

    assertThat(home()).isEqualTo("n2");
  }
}
