package io.pacekeeper.core.release;

import com.google.common.collect.Maps;
import io.pacekeeper.api.fencing.FencingDefinition;
import io.pacekeeper.api.fencing.FencingTopology;
import io.pacekeeper.core.document.ConfigDocument.Application;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Chooses what proves the death of a node: devices, topologies, and the properties of fencing and
 * leases. Each is chosen by itself, because a node needs its own from the moment that it joins
 * until it is confirmed dead, whichever release is in force.
 */
final class FencingChoice {
  private static final Set<String> PROPERTIES =
      Set.of(
          "max-lease",
          "fencing",
          "stonith-action",
          "stonith-timeout",
          "stonith-max-attempts",
          "concurrent-fencing",
          "priority-fencing-delay",
          "startup-fencing");

  private final Application inForce;
  private final List<Application> running;
  private final List<Application> unconfirmed;
  private final List<Application> down;

  FencingChoice(String application, Application inForce, Candidates candidates) {
    this.inForce = inForce;
    this.running =
        of(
            application,
            Stream.concat(candidates.running.stream(), candidates.ahead.stream()).toList());
    this.unconfirmed = of(application, candidates.unconfirmed);
    this.down = of(application, candidates.down);
  }

  private static List<Application> of(String application, List<Release> releases) {
    return releases.stream()
        .filter(release -> release.application().equals(application))
        .map(Release::declared)
        .toList();
  }

  /** Returns whether a cluster property is chosen here. */
  static boolean decides(String property) {
    return PROPERTIES.contains(property);
  }

  SortedMap<String, String> properties() {
    return choose(one -> Maps.filterKeys(one.properties(), FencingChoice::decides));
  }

  FencingDefinition fencing() {
    // Only these can contribute, and most applications have no fencing.
    boolean none = inForce.fencing().equals(FencingDefinition.NONE);
    for (Application one : running) {
      none &= one.fencing().equals(FencingDefinition.NONE);
    }
    if (none) {
      return FencingDefinition.NONE;
    }
    return new FencingDefinition(choose(one -> one.fencing().devices()), topologies());
  }

  /** The first pattern that matches counts, so their order is chosen, too. */
  private List<FencingTopology> topologies() {
    SortedMap<String, FencingTopology> chosen = choose(Application::topologies);
    List<List<FencingTopology>> orders =
        Stream.concat(running.stream(), Stream.of(inForce))
            .filter(one -> one.topologies().equals(chosen))
            .map(one -> one.fencing().topologies())
            .toList();
    List<FencingTopology> before = inForce.fencing().topologies();
    if (running.stream().anyMatch(one -> one.fencing().topologies().equals(before))
        && orders.contains(before)) {
      return before;
    }
    return orders.isEmpty() ? List.copyOf(chosen.values()) : orders.get(0);
  }

  private <T> SortedMap<String, T> choose(Function<Application, Map<String, T>> part) {
    NavigableMap<String, T> chosen = new TreeMap<>();
    List<Map<String, T>> holders =
        Stream.concat(running.stream(), unconfirmed.stream()).map(part).toList();
    part.apply(inForce)
        .forEach((id, value) -> {
          if (holders.stream().anyMatch(one -> value.equals(one.get(id)))) {
            chosen.put(id, value);
          }
        });
    running.forEach(one -> part.apply(one).forEach(chosen::putIfAbsent));
    for (Application one : down) {
      Maps.filterKeys(part.apply(inForce), part.apply(one)::containsKey)
          .forEach(chosen::putIfAbsent);
    }
    return chosen;
  }
}
