package io.pacekeeper.core.scheduler;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Sets;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.LastPrimary;
import io.pacekeeper.core.document.ReplicaScores;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.scheduler.correction.Search;
import io.pacekeeper.core.scheduler.engine.SchedulingResult;
import io.pacekeeper.core.scheduler.engine.TurnCounts;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntBiFunction;

/**
 * Speeds up a rebalance by trying each move on only the part of the cluster that the move can
 * affect. The result is the same as for the whole cluster. A part consists of the moving resource,
 * the resources that {@linkplain Survey any move may affect}, and the resources that {@linkplain
 * MoveReach constraints tie to these}. All other resources only count as load on their nodes.
 *
 * <p>If capacities count, a move can displace any resource, so the whole cluster is decided.
 */
final class ClusterParts implements MoveTrials {
  private record Report(String node, String name, ResourceState state) {}

  /** The state of the whole cluster before the first move of the rebalance. */
  private final Cib start;

  private final Instant now;
  private final MoveReach reach;
  private final ListMultimap<String, LastPrimary> lastPrimaries;
  private final ListMultimap<String, ReplicaScores> replicaScores;
  private final TurnCounts counts;
  private final Set<String> unsettled;

  /** The states of the instances after the moves accepted so far, by resource id. */
  private final ListMultimap<String, Report> reports = ArrayListMultimap.create();

  private long work;

  ClusterParts(Cib cib, Instant now) {
    this.start = cib;
    this.now = now;
    this.reach = new MoveReach(cib);
    this.lastPrimaries = Multimaps.index(cib.lastPrimaries(), LastPrimary::resource);
    this.replicaScores = Multimaps.index(cib.replicaScores(), ReplicaScores::resource);
    Survey survey = survey(cib);
    this.counts = new TurnCounts(survey.counts());
    this.unsettled = survey.unsettled();
    read(cib);
  }

  @Override
  public Cib toScore(String id) {
    return part(reach.of(Sets.union(unsettled, Set.of(id))));
  }

  /**
   * Returns the part of the cluster that a move of resource {@code id} can affect. If the placement
   * considers the nodes' capacities, that is the whole cluster, because a move can then displace
   * any resource.
   */
  @Override
  public Cib toMove(String id) {
    return countsCapacity() ? part(Sets.union(start.resources().keySet(), unsettled)) : toScore(id);
  }

  private boolean countsCapacity() {
    return start.options().placement().countsCapacity();
  }

  @Override
  public ToIntBiFunction<String, String> scores(Cib part) {
    work += part.resources().size();
    return MoveTrials.scores(part, now, counts::addTo);
  }

  @Override
  public SchedulingResult decide(Cib part) {
    boolean whole = part.resources().size() == start.resources().size();
    Search search = whole ? new Search(now, false) : new Search(now, counts);
    SchedulingResult decided = search.decide(part);
    work += (long) search.passes() * part.resources().size();
    return decided;
  }

  @Override
  public void keep(Cib part) {
    Sets.union(part.resources().keySet(), unsettled).forEach(reports::removeAll);
    read(part);
    if (unsettled.containsAll(start.resources().keySet())) {
      return; // Every part is the whole cluster, so a survey would only add to the work.
    }
    Survey survey = survey(part);
    counts.update(survey.counts());
    unsettled.clear();
    unsettled.addAll(survey.unsettled());
  }

  /**
   * Returns a measure of the work done so far: the number of resources, summed over all calls of
   * the policy engine.
   */
  long work() {
    return work;
  }

  private Survey survey(Cib part) {
    Survey survey = Survey.of(MoveTrials.withoutCapacities(part), now);
    work += (long) survey.passes() * part.resources().size();
    return survey;
  }

  private void read(Cib part) {
    for (NodeState node : part.nodes().values()) {
      node.resources()
          .forEach((name, state) ->
              reports.put(InstanceName.resource(name), new Report(node.name(), name, state)));
    }
  }

  private Cib part(Set<String> ids) {
    SortedMap<String, ResourceDefinition> resources = new TreeMap<>();
    Map<String, SortedMap<String, ResourceState>> states = new HashMap<>();
    for (String id : ids) {
      ResourceDefinition definition = start.resources().get(id);
      if (definition != null) {
        resources.put(id, definition);
      }
      for (Report report : reports.get(id)) {
        states
            .computeIfAbsent(report.node(), any -> new TreeMap<>())
            .put(report.name(), report.state());
      }
    }
    SortedMap<String, NodeState> nodes = new TreeMap<>(start.nodes());
    nodes.replaceAll((name, node) ->
        node.withOnly(
            new TreeSet<>(Sets.intersection(ids, node.agents())),
            states.getOrDefault(name, new TreeMap<>())));
    return new Cib(
        start.options(),
        resources,
        nodes,
        start.circles(),
        start.tickets(),
        start.restless(),
        start.shards(),
        start.graph().over(resources),
        resources.keySet().stream().flatMap(id -> lastPrimaries.get(id).stream()).toList(),
        resources.keySet().stream().flatMap(id -> replicaScores.get(id).stream()).toList());
  }
}
