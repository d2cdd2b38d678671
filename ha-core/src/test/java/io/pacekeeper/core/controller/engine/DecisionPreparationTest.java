package io.pacekeeper.core.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.controller.ControllerOptions;
import io.pacekeeper.core.controller.NodeOptions;
import io.pacekeeper.core.controller.dc.DecisionPreparation;
import io.pacekeeper.core.scheduler.Scheduler;
import io.pacekeeper.core.scheduler.Transition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DecisionPreparationTest {
  private final MemoryCluster cluster = new MemoryCluster((node, step) -> step.get());

  /** For each decision with actions, whether its node had expected the input. */
  private final List<Boolean> expected = new ArrayList<>();

  private final class Recording
      implements BiFunction<Cib, Instant, Transition>, DecisionPreparation.Target {
    private List<Cib> prepared = List.of();

    @Override
    public void prepare(List<Cib> inputs, Instant now) {
      prepared = inputs;
    }

    @Override
    public Transition apply(Cib cib, Instant now) {
      Transition transition = Scheduler.schedule(cib, now);
      if (!transition.actions().isEmpty()) {
        expected.add(prepared.contains(cib));
      }
      return transition;
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"dc", "n2", "n3"})
  void theLossOfAnyNodeIsDecidedBeforeItHappens(String victim) {
    List<ResourceDefinition> resources =
        Stream.of("a", "b", "c").map(ResourceDefinition::ofDefaults).toList();
    for (String node : List.of("dc", "n2", "n3")) {
      cluster.add(
          node,
          new Controller(
              new ControllerOptions(
                  node,
                  node,
                  1,
                  "0",
                  () -> node,
                  resources,
                  FencingDefinition.NONE,
                  NodeOptions.DEFAULTS),
              new Recording(),
              0));
    }
    cluster.pass(Duration.ofSeconds(10), () -> true);
    expected.clear();

    cluster.kill(victim);
    cluster.pass(Duration.ofSeconds(1), () -> true);

    assertThat(expected).containsExactly(true);
  }
}
