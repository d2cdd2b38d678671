package io.pacekeeper.simulator.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.cib.KindsInForce;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.Overrides;
import io.pacekeeper.core.cib.Prohibitions;
import io.pacekeeper.core.document.ConfigDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.Scheduler;
import io.pacekeeper.core.scheduler.Transition.ResourceAction;
import io.pacekeeper.simulator.cluster.SeededRandom;
import io.pacekeeper.simulator.seed.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** If the DC ordered what a node takes for forbidden, that resource would never start or stop. */
@Tag("slow")
class ProhibitionsAgreeWithTheSchedulerTest {
  private static final List<String> SETTINGS =
      List.of(
          "is-managed=false", "maintenance=true", "target-role=Stopped", "target-role=Unpromoted");

  @Test
  void theSchedulerDecidesNothingThatANodeWouldDrop() {
    assertThat(
            Seeds.of(100, 5_000).stream()
                .parallel()
                .mapToObj(ProhibitionsAgreeWithTheSchedulerTest::disagreements)
                .flatMap(List::stream))
        .isEmpty();
  }

  private static List<String> disagreements(long seed) {
    SeededRandom random = new SeededRandom(seed);
    RandomCluster cluster =
        seed % 4 == 0 ? RandomCluster.any(seed) : RandomCluster.withAllFeatures(seed);
    List<String> found = new ArrayList<>();
    for (int change = 0; change < 4; change++) {
      cluster.carryOutSome(cluster.decide());
      cluster.happen();
      cluster.happen();
      Cib cib = withSettings(cluster.cib(), random);
      for (var action : Scheduler.schedule(cib, RandomCluster.NOW).actions()) {
        if (action instanceof ResourceAction one
            && prohibitions(cib, cib.nodes().get(one.node()))
                .forbids(one.operation(), InstanceName.resource(one.resource()))) {
          found.add("seed " + seed + ", change " + change + ": " + one);
        }
      }
    }
    return found;
  }

  private static Cib withSettings(Cib cib, SeededRandom random) {
    SortedMap<String, ResourceDefinition> resources = new TreeMap<>(cib.resources());
    resources.replaceAll((id, definition) -> {
      String[] setting = random.pick(SETTINGS).split("=");
      boolean possible = definition.isPromotable() || !setting[1].equals("Unpromoted");
      return possible && random.chance(0.15)
          ? Overrides.apply(definition, setting[0], setting[1])
          : definition;
    });
    return cib.withResources(resources);
  }

  private static Prohibitions prohibitions(Cib cib, NodeState node) {
    return Prohibitions.of(
        new EffectiveResources(
            cib.options(),
            cib.resources(),
            cib.circles(),
            List.of(),
            null,
            cib.tickets(),
            KindsInForce.of(ConfigDocument.EMPTY),
            List.of(),
            cib.lastPrimaries(),
            cib.replicaScores(),
            cib.shards(),
            List.of(),
            cib.graph(),
            Set.of()),
        node.name(),
        new NodeDocument(node.standby(), node.maintenance(), node.attributes(), null),
        null,
        RandomCluster.NOW);
  }
}
