package io.pacekeeper.simulator.costs.play;

import io.pacekeeper.simulator.costs.draw.Cause;
import io.pacekeeper.simulator.costs.draw.Incident;
import io.pacekeeper.simulator.costs.draw.Service;
import io.pacekeeper.simulator.costs.draw.Shape;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** What is wrong with the nodes and the services at present. */
final class Faults {
  /** The nodes whose JVM does not run. */
  final Set<String> down = ConcurrentHashMap.newKeySet();

  /** A node is listed once for each incident that cuts it off. */
  final List<String> cut = new CopyOnWriteArrayList<>();

  final Set<String> standby = ConcurrentHashMap.newKeySet();

  private record Hit(Incident incident, List<String> nodes) {}

  private final List<Hit> hits = new CopyOnWriteArrayList<>();

  boolean isUsable(String node) {
    return !down.contains(node) && !cut.contains(node) && !standby.contains(node);
  }

  void begin(Incident incident, List<String> nodes) {
    if (incident.cause().isOfService()) {
      hits.add(new Hit(incident, nodes));
    }
  }

  /** Returns the incidents that have hit a service on a node, also those that are over. */
  Stream<Incident> of(Service service, String node) {
    return hits.stream()
        .filter(hit -> hit.nodes.contains(node) && hit.incident.victim().equals(service))
        .map(Hit::incident);
  }

  boolean lasts(Cause cause, Service service, String node, double now) {
    return of(service, node)
        .anyMatch(incident -> incident.cause() == cause && incident.timing().lasts(now));
  }

  /**
   * Returns whether a stop has a reason in the node, in the service, or in what the service needs.
   */
  boolean excuseStop(Service service, String node) {
    return !isUsable(node)
        || hits.stream()
            .anyMatch(hit ->
                service.isOrNeeds(hit.incident.victim())
                    && (service.shape() == Shape.SINGLE || hit.nodes.contains(node)));
  }

  /** Ends the faults of the services, so that no check hangs while the cluster closes. */
  void healServices() {
    hits.clear();
  }
}
