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
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The DC decides in the middle of a recovery, and the node has ended it when the orders arrive. */
class LateDecisionsTest {
  private static final ResourceDefinition PLAIN = service("db", it -> it);
  private static final ResourceDefinition PROMOTABLE = service("db", it -> it.promotable(c -> {}));

  static Stream<Named<List<ResourceDefinition>>> declarations() {
    return Stream.of(
        declared("a service", PLAIN),
        declared("a service with a dependent", PLAIN, service("web", it -> it.after("db"))),
        declared("a service with shards", PLAIN, service("web", it -> it.after("db").shards(2))),
        declared(
            "a service with a primary",
            PLAIN,
            service("web", it -> it.after("db").promotable(c -> {}))),
        declared("a primary", PROMOTABLE),
        declared(
            "a primary with a dependent",
            PROMOTABLE,
            service("web", it -> it.afterPromotion("db"))),
        declared(
            "two primaries",
            PROMOTABLE,
            service("web", it -> it.afterPromotion("db").promotable(c -> {}))),
        declared(
            "a group",
            service("db", it -> it.group("g", 1)),
            service("web", it -> it.group("g", 2))),
        declared(
            "a promotable group",
            service("db", it -> it.group("g", 1).promotable(c -> {})),
            service("web", it -> it.group("g", 2).promotable(c -> {}))),
        declared(
            "a clone with a dependent",
            service("db", it -> it.cloned(c -> {})),
            service("web", it -> it.after("db"))));
  }

  private static Named<List<ResourceDefinition>> declared(String name, ResourceDefinition... all) {
    return Named.of(name, List.of(all));
  }

  @ParameterizedTest
  @MethodSource("declarations")
  void theRecoveryIsTheSameAsWithPromptDecisions(List<ResourceDefinition> declared) {
    List<String> prompt = recovery(declared, Integer.MAX_VALUE);
    assertThat(prompt).contains("STOP db", "START db").doesNotHaveDuplicates();
    for (int done = 1; done < prompt.size(); done++) {
      assertThat(recovery(declared, done))
          .as("after %s", prompt.subList(0, done))
          .isEqualTo(prompt);
    }
  }

  /** Returns the operations of a recovery, of which the DC sees only the first ones in time. */
  private static List<String> recovery(List<ResourceDefinition> declared, int seen) {
    TinyCluster cluster = new TinyCluster();
    Node dc = cluster.join("n1");
    cluster.pass(ofSeconds(10));
    Node node = cluster.join("n2", declared.toArray(ResourceDefinition[]::new));
    cluster.pass(ofSeconds(5));
    List<String> operations = new ArrayList<>();
    node.service =
        call -> {
          if (call.operation() != Operation.MONITOR) {
            operations.add(call.operation().name() + " " + call.resource());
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
