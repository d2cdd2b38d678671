package io.pacekeeper.core.controller.engine;

import static io.pacekeeper.core.controller.engine.Deployments.service;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.controller.Input;
import io.pacekeeper.core.controller.engine.TinyCluster.Node;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The DC decides in the middle of a recovery, and the node has ended it when the orders arrive. */
class LateDecisionsTest {
  private static final ResourceDefinition PLAIN = service("db", it -> it);
  private static final ResourceDefinition PROMOTABLE = service("db", it -> it.promotable(c -> {}));

  enum Declared {
    SERVICE(PLAIN),
    SERVICE_WITH_DEPENDENT(PLAIN, service("web", it -> it.after("db"))),
    PRIMARY(PROMOTABLE),
    PRIMARY_WITH_DEPENDENT(PROMOTABLE, service("web", it -> it.afterPromotion("db"))),
    SERVICE_WITH_PRIMARY(PLAIN, service("web", it -> it.after("db").promotable(c -> {}))),
    TWO_PRIMARIES(PROMOTABLE, service("web", it -> it.afterPromotion("db").promotable(c -> {}))),
    GROUP(service("db", it -> it.group("g", 1)), service("web", it -> it.group("g", 2))),
    PROMOTABLE_GROUP(
        service("db", it -> it.group("g", 1).promotable(c -> {})),
        service("web", it -> it.group("g", 2).promotable(c -> {}))),
    CLONE_WITH_DEPENDENT(
        service("db", it -> it.cloned(c -> {})), service("web", it -> it.after("db"))),
    SERVICE_WITH_SHARDS(PLAIN, service("web", it -> it.after("db").shards(2)));

    final List<ResourceDefinition> resources;

    Declared(ResourceDefinition... resources) {
      this.resources = List.of(resources);
    }
  }

  @ParameterizedTest
  @EnumSource
  void theRecoveryIsTheSameAsWithPromptDecisions(Declared declared) {
    List<String> prompt = recovery(declared, Integer.MAX_VALUE);
    assertThat(prompt).contains("STOP db", "START db").doesNotHaveDuplicates();
    for (int done = 1; done < prompt.size(); done++) {
      assertThat(recovery(declared, done))
          .as("after %s", prompt.subList(0, done))
          .isEqualTo(prompt);
    }
  }

  /** Returns the operations of a recovery, of which the DC sees only the first ones in time. */
  private static List<String> recovery(Declared declared, int seen) {
    TinyCluster cluster = new TinyCluster();
    Node dc = cluster.join("n1");
    cluster.pass(ofSeconds(10));
    Node node = cluster.join("n2", declared.resources.toArray(ResourceDefinition[]::new));
    cluster.pass(ofSeconds(5));
    List<String> operations = new ArrayList<>();
    node.service =
        run -> {
          if (run.operation() != Operation.MONITOR) {
            operations.add(run.operation().name() + " " + run.resource());
          }
          return null;
        };
    node.holdsOperations = true;
    node.tell(new Input.ServiceFailed("db", node.active.get("db"), "it broke"));
    cluster.pass(ofSeconds(1));
    while (!node.held.isEmpty()) {
      node.finish(node.held.remove(0));
      dc.holdsDecisions = request -> operations.size() == seen;
      cluster.pass(ofMillis(200));
      if (!dc.undecided.isEmpty()) {
        dc.decide();
        dc.paused = true;
      }
    }
    node.holdsOperations = false;
    dc.holdsDecisions = request -> false;
    dc.paused = false;
    cluster.pass(ofSeconds(5));
    return operations;
  }
}
