package io.pacekeeper.simulator.release;

import io.pacekeeper.api.ClonePolicy;
import io.pacekeeper.api.ResourceDefinition;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds out what the nodes of one release can carry, by starting them in a cluster of their own.
 * That cluster has no past and no second release, so it has nothing to merge.
 */
final class FreshClusters {
  private static final Duration QUIET = Duration.ofSeconds(3);

  private final Fleet fleet;
  private final Map<List<Node>, Outcome> known = new HashMap<>();

  FreshClusters(Fleet fleet) {
    this.fleet = fleet;
  }

  /** Returns what comes of the running nodes of a release, with the numbers that they may keep. */
  Outcome of(Release release, Outcome actual) {
    Release kept = withNumbersKept(release, actual);
    List<Node> nodes =
        Stream.concat(
                fleet.nodes(release).stream().map(node -> node.with(kept)),
                fleet.nodes().stream().filter(Node::isNeighbour))
            .toList();
    return known.computeIfAbsent(nodes, FreshClusters::start);
  }

  /** Returns a release with the numbers that are in force, where it may keep them. */
  Release withNumbersKept(Release release, Outcome actual) {
    return release.withServices(
        all -> all.replaceAll((id, one) -> withNumberKept(release, one, actual)));
  }

  private Service withNumberKept(Release release, Service service, Outcome actual) {
    ResourceDefinition inForce = actual.definitions().get(service.id());
    ClonePolicy cloning = inForce == null ? null : inForce.cloning();
    if (cloning == null
        || !cloning.globallyUnique()
        || !service.kind().numbered()
        || cloning.max() == service.max()
        || !fleet.numbers(release, service).contains(cloning.max())) {
      return service;
    }
    // The other two were chosen for that number, so they stay with it.
    return service
        .with(Option.UNSHARDED, service.max() == 0 ? "true" : service.get(Option.UNSHARDED))
        .with(Option.NUMBER_KEPT, "true")
        .with(Option.MAX, Integer.toString(cloning.max()))
        .with(Option.MIN, cloning.min() == 0 ? "" : Integer.toString(cloning.min()))
        .with(Option.NODE_MAX, Integer.toString(cloning.nodeMax()));
  }

  private static Outcome start(List<Node> nodes) {
    Stage stage = new Stage(1);
    stage.cluster.history().keep(stage.observed);
    nodes.forEach(stage::start);
    nodes.forEach(stage::awaitJoin);
    stage.grantTickets();
    stage.cluster.runFor(QUIET);
    stage.await("a new cluster of " + nodes + " does not rest", () -> stage.isQuietFor(QUIET));
    return stage.outcome();
  }
}
