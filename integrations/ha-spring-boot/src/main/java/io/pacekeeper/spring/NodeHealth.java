package io.pacekeeper.spring;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.HaNode;
import io.pacekeeper.api.LocalStatus;
import io.pacekeeper.api.status.Diagnosis;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * The health of a node, for liveness checks that may restart its JVM. A node is reported as down
 * only if it has ended because of an error. It is up while it is in standby or waits for the store,
 * because a restart would not help there.
 *
 * <p>The details include:
 *
 * <ul>
 *   <li>{@code problems}: what is wrong with the cluster.
 *   <li>{@code clusterHealth}: {@code UNKNOWN} if this node is cut off or has not joined.
 *   <li>{@code peers.witnesses}: the nodes that can extend this node's lease.
 *   <li>{@code peers.unreached}: the nodes that do not answer.
 *   <li>{@code peers.survivesOutage}: whether the services would survive an outage of the store.
 *   <li>{@code peers.onPromisesUntil}: during such an outage, when the extended lease ends.
 * </ul>
 */
final class NodeHealth {
  private final HaNode node;
  private final CompletableFuture<Void> closed;

  NodeHealth(HaNode node) {
    this.node = node;
    this.closed = node.whenClosed().toCompletableFuture();
  }

  /** Returns the health by Spring Boot's name of it. */
  String status() {
    if (closed.isCompletedExceptionally()) {
      return "DOWN";
    }
    LocalStatus.State state = node.localStatus().state();
    boolean left = state == LocalStatus.State.LEAVING || state == LocalStatus.State.OFFLINE;
    return left ? "OUT_OF_SERVICE" : "UP";
  }

  /** Returns what a node with a peer port knows of its peers. */
  static Optional<Map<String, Object>> peers(LocalStatus local) {
    LocalStatus.Peers peers = local.peers();
    if (peers == null) {
      return Optional.empty();
    }
    Map<String, Object> details = new TreeMap<>();
    details.put("witnesses", peers.witnesses());
    details.put("unreached", peers.unreached());
    details.put("survivesOutage", local.survivesOutage());
    if (local.runsOnPromises()) {
      Instant until = Instant.now().plus(peers.remaining()).truncatedTo(ChronoUnit.SECONDS);
      details.put("onPromisesUntil", until.toString());
    }
    return Optional.of(details);
  }

  /** Returns the cause and the remedy, or nothing if all is well. */
  static Map<String, Object> diagnosis(HaNode node, Optional<ClusterStatus> cluster) {
    Optional<Diagnosis> found =
        cluster.isPresent()
            ? cluster.get().diagnosis()
            : node.connectionProblem()
                .map(problem ->
                    new Diagnosis(
                        node.name() + " cannot use the store, because " + problem,
                        null,
                        "Check the store and the way to it; without peers, this node stops its services before its lease ends"));
    Map<String, Object> result = new LinkedHashMap<>();
    found.ifPresent(one -> {
      result.put("cause", one.causeText(ZoneId.systemDefault()));
      result.put("remedy", one.remedyText());
    });
    return result;
  }

  /** Returns what the node knows of itself and its cluster. */
  Map<String, Object> details() {
    LocalStatus local = node.localStatus();
    Map<String, String> active = new TreeMap<>();
    local
        .resources()
        .forEach((id, resource) -> {
          if (resource.role() != null) {
            active.put(id, resource.role().name());
          }
        });
    Map<String, Object> details = new TreeMap<>();
    details.put("cluster", local.cluster());
    details.put("node", local.node());
    details.put("state", local.state().name());
    details.put("active", active);
    peers(local).ifPresent(peers -> details.put("peers", peers));
    node.connectionProblem().ifPresent(problem -> details.put("connection", problem));
    node.joinProblem().ifPresent(problem -> details.put("joining", problem));
    Optional<ClusterStatus> cluster = node.recentStatus();
    details.put("clusterHealth", cluster.map(status -> status.health().name()).orElse("UNKNOWN"));
    cluster.ifPresent(status -> details.put("problems", status.problems()));
    if (closed.isCompletedExceptionally()) {
      details.put("problem", closed.handle((nothing, failure) -> failure.toString()).join());
    }
    Map<String, Object> result = new LinkedHashMap<>(diagnosis(node, cluster));
    result.putAll(details);
    return result;
  }
}
