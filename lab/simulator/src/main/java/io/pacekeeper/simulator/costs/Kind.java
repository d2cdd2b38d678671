package io.pacekeeper.simulator.costs;

import io.pacekeeper.simulator.costs.draw.Incident;
import io.pacekeeper.simulator.costs.tally.Family;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A way in which seeds differ: a cost, and an incident as the service that pays sees it. An example
 * is {@code failovers: check of what it needs on all}.
 */
record Kind(Family family, String incident) {
  static Optional<Kind> parse(String text) {
    Set<String> incidents = Incident.kinds();
    return Stream.of(Family.values())
        .flatMap(family -> incidents.stream().map(incident -> new Kind(family, incident)))
        .filter(kind -> kind.toString().equals(text))
        .findFirst();
  }

  @Override
  public String toString() {
    return family + ": " + incident;
  }
}
