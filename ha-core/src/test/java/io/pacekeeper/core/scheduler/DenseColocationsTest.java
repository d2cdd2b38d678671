package io.pacekeeper.core.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.google.common.collect.ImmutableSortedMap;
import io.pacekeeper.api.Resource;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.Fixtures;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.document.ClusterOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Where every service names every other one, the number of ways between them is beyond measure. */
class DenseColocationsTest {
  private static final int SERVICES = 40;
  private static final int NODES = 4;

  /** Much longer than a busy machine takes, and nothing against the time for all ways. */
  private static final Duration SOON = Duration.ofSeconds(30);

  @Test
  void servicesThatAllKeepApartRunOnAllNodes() {
    assertThat(decide(-50)).hasSize(NODES);
  }

  @Test
  void servicesThatAllMustBeTogetherAreTogether() {
    assertThat(decide(1_000_000)).hasSize(1).containsValue((long) SERVICES);
  }

  /** Returns how many services start on each node if each is colocated with all before it. */
  private static Map<String, Long> decide(int score) {
    SortedMap<String, ResourceDefinition> services = new TreeMap<>();
    for (int i = 0; i < SERVICES; i++) {
      Resource.Builder service = Resource.of(name(i), () -> null);
      for (int other = 0; other < i; other++) {
        service.colocate(name(other), score);
      }
      services.put(name(i), service.build().definition());
    }
    SortedMap<String, NodeState> nodes = new TreeMap<>();
    for (int i = 1; i <= NODES; i++) {
      nodes.put("node" + i, node("node" + i, services));
    }
    Cib cib = Fixtures.cib(ClusterOptions.DEFAULTS, services, nodes);
    Transition transition =
        assertTimeoutPreemptively(SOON, () -> Scheduler.schedule(cib, Instant.EPOCH));
    return transition.assignment().values().stream()
        .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
  }

  private static String name(int service) {
    return String.format(Locale.ROOT, "service%02d", service);
  }

  private static NodeState node(String name, SortedMap<String, ResourceDefinition> services) {
    return new NodeState(
        name,
        Membership.ONLINE,
        /* standby= */ false,
        /* maintenance= */ false,
        /* leaving= */ false,
        new TreeMap<>(),
        new TreeSet<>(services.keySet()),
        new TreeMap<>(),
        /* obstacle= */ null,
        ImmutableSortedMap.of(),
        ImmutableSortedMap.of(),
        Map.of(),
        /* restarting= */ Set.of());
  }
}
