package io.pacekeeper.core.scheduler.facts;

import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.LastPrimary;
import io.pacekeeper.core.document.PromotionState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Counts the primaries that a service has lost because their nodes are gone. A node counts as gone
 * if it is leaving, in standby or lost, or if its JVM has restarted. A primary stops counting as
 * missing as soon as the promotion of its successor is ordered.
 *
 * <p>See {@code docs/design/failures.md#the-last-primary}.
 *
 * @param count how many primaries are missing for that reason
 * @param lostToken the fencing token of the newest promotion among the missing primaries, or 0
 * @param holders the nodes that last had a primary and are not gone
 */
public record Vacancies(int count, long lostToken, List<Integer> holders) {

  private record Place(int node, boolean promoted, long token, boolean vacant) {}

  public static Vacancies of(Replicas replicas, DecisionIndex index, IntPredicate available) {
    int r = replicas.members().get(0);
    String id = index.resources.get(r).id();
    List<Place> places = new ArrayList<>();
    for (int n = 0; n < index.nodes.size(); n++) {
      NodeState node = index.nodes.get(n);
      PromotionState role = node.resource(id).promotion();
      boolean promoted = role.stage().isPossiblyPromoted();
      boolean stays =
          available.test(n)
              || node.maintenance()
              || node.membership() == NodeState.Membership.PENDING;
      if (promoted || role.token() > 0) {
        places.add(new Place(n, promoted, role.token(), !stays));
      }
    }
    for (LastPrimary last : index.lastPrimaries.get(id)) {
      int n = index.node(last.node());
      if (n < 0) {
        places.add(new Place(n, /* promoted= */ false, last.token(), /* vacant= */ true));
        continue; // The last primary's node was removed from the cluster.
      }
      boolean forbidden = replicas.forbidden().stream().anyMatch(replica -> replica.node() == n);
      if (places.stream().noneMatch(place -> place.node() == n)) {
        places.add(new Place(n, /* promoted= */ false, last.token(), !forbidden));
      }
    }
    if (places.isEmpty() && index.replicaScores.containsKey(id)) {
      // Only the scores show that there was a primary, as after a wipe of the store.
      return new Vacancies(1, /* lostToken= */ 0, List.of());
    }
    List<Place> newest =
        places.stream()
            .sorted(
                Comparator.comparing(Place::promoted)
                    .thenComparing(one -> !Replicas.wasReplaced(index, r, one.node(), one.token()))
                    .thenComparingLong(Place::token)
                    .reversed())
            .limit(replicas.max())
            .toList();
    List<Integer> holders = newest.stream().filter(one -> !one.vacant()).map(Place::node).toList();
    long lostToken = newest.stream().filter(Place::vacant).mapToLong(Place::token).max().orElse(0);
    return new Vacancies(newest.size() - holders.size(), lostToken, holders);
  }
}
