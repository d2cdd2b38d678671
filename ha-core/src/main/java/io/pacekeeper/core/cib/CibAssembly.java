package io.pacekeeper.core.cib;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.pacekeeper.api.OnFail;
import io.pacekeeper.api.Operation;
import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.TargetRole;
import io.pacekeeper.core.cib.NodeState.Membership;
import io.pacekeeper.core.document.CrashedStart;
import io.pacekeeper.core.document.Failure;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.ResourceLocation;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.protocol.InstanceName;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Builds the cluster information base from the configuration and the state of each node. The caller
 * decides about membership, because that depends on more than documents.
 */
public final class CibAssembly {

  /**
   * The known state of a node.
   *
   * @param membership whether the node takes part in the cluster
   * @param node the administrators' settings for the node, or null if there are none
   * @param member the node's member document, which lists the resources that the node has code for;
   *     null if there is none
   * @param leaving whether the node has asked for all its resources to be moved away
   * @param resources the state of each resource that is not simply stopped on the node
   * @param released the resources that the node has asked others to take over, each with the
   *     fencing token of its activation
   * @param restarting the instances that were stopped on the node for a restart
   */
  public record NodeFacts(
      Membership membership,
      @Nullable NodeDocument node,
      @Nullable MemberDocument member,
      boolean leaving,
      SortedMap<String, ResourceState> resources,
      SortedMap<String, Long> released,
      Set<String> restarting) {
    public NodeFacts {
      resources = ImmutableSortedMap.copyOfSorted(resources);
      released = ImmutableSortedMap.copyOfSorted(released);
      restarting = ImmutableSortedSet.copyOf(restarting);
    }

    /** Creates the state of a node that has given up nothing. */
    public NodeFacts(
        Membership membership,
        @Nullable NodeDocument node,
        @Nullable MemberDocument member,
        boolean leaving,
        SortedMap<String, ResourceState> resources) {
      this(membership, node, member, leaving, resources, ImmutableSortedMap.of(), Set.of());
    }
  }

  private CibAssembly() {}

  /**
   * Returns the information base of what the cluster is to run and of what is known of each node.
   *
   * @param effective what it is to run, made once a change of the configuration and not once a
   *     decision
   * @param nodes what is known of each node, by name
   * @param now when that is: what somebody claims of a node may have ended
   */
  public static Cib assemble(
      EffectiveResources effective, Map<String, NodeFacts> nodes, Instant now) {
    ImmutableSortedMap.Builder<String, NodeState> states = ImmutableSortedMap.naturalOrder();
    nodes.forEach((name, facts) ->
        states.put(
            name,
            holdingBack(
                MovedAvoidances.lift(state(name, facts, effective, now), effective),
                effective.crashes(),
                now)));
    ImmutableSortedMap<String, NodeState> known = states.build();
    return new Cib(
        effective.options(),
        withoutRefusedSwitchovers(effective, known),
        known,
        effective.circles(),
        effective.tickets(),
        Set.of(),
        effective.shards().delayedBy(nodes.values(), effective.definitions().values(), now),
        effective.graph(),
        effective.lastPrimaries().stream().map(last -> last.at(now)).toList(),
        effective.replicaScores());
  }

  /** The INFINITY of a switchover must not outweigh the score of a replica that is behind. */
  private static SortedMap<String, ResourceDefinition> withoutRefusedSwitchovers(
      EffectiveResources effective, Map<String, NodeState> nodes) {
    SortedMap<String, ResourceDefinition> definitions = effective.definitions();
    for (ResourceLocation switchover : effective.switchovers()) {
      NodeState node = nodes.get(String.valueOf(switchover.location().node()));
      ResourceDefinition definition = definitions.get(switchover.resource());
      if (switchover.location().score() > 0
          && node != null
          && definition != null
          && !isReady(node, definition, effective)) {
        EditedDefinition edited = new EditedDefinition(definition);
        // The ban of the old node goes, too: the caller may have been lost with the new one.
        effective.switchovers().stream()
            .filter(one -> one.resource().equals(switchover.resource()))
            .forEach(one -> edited.locations.remove(one.location()));
        definitions = new TreeMap<>(definitions);
        definitions.put(definition.id(), edited.build());
      }
    }
    return definitions;
  }

  /** Until all members of its group have started, nobody knows whether an instance is behind. */
  private static boolean isReady(
      NodeState node, ResourceDefinition first, EffectiveResources effective) {
    Map<String, ResourceDefinition> definitions = effective.definitions();
    return effective.graph().groups().around(first.id()).stream()
        .map(definitions::get)
        .filter(one -> one.targetRole() != TargetRole.STOPPED)
        .map(ResourceDefinition::id)
        .allMatch(id ->
            !node.refusesPromotion(id)
                && node.instances(id)
                    .anyMatch(state -> state.phase() == ResourceState.Phase.STARTED));
  }

  private static NodeState state(
      String name, NodeFacts facts, EffectiveResources effective, Instant now) {
    NodeDocument node = facts.node() == null ? NodeDocument.EMPTY : facts.node();
    MemberDocument member = facts.member();
    SortedMap<String, String> attributes = new TreeMap<>(node.attributesWith(member));
    SortedMap<String, Integer> capacity = new TreeMap<>();
    if (member != null) {
      capacity.putAll(member.capacity());
    }
    capacity.putAll(node.capacity());
    Map<String, String> transients =
        member == null ? Map.of() : node.transients().of(member.incarnation());
    Map<String, Integer> lasting = lastingScores(node, transients, effective);
    return new NodeState(
        name,
        facts.membership(),
        node.isStandby(now),
        node.isMaintenance(now),
        facts.leaving(),
        attributes,
        member == null ? ImmutableSortedSet.of() : effective.kinds().runnableOn(member),
        scored(facts.resources(), transients, lasting),
        member == null ? null : member.obstacle(),
        capacity,
        facts.released(),
        lasting,
        facts.restarting());
  }

  /** As in Pacemaker, a transient score hides a lasting one. Java code has only its own. */
  private static Map<String, Integer> lastingScores(
      NodeDocument node, Map<String, String> transients, EffectiveResources effective) {
    Map<String, Integer> scores = new TreeMap<>();
    node.lastingScores()
        .forEach((name, score) -> {
          ResourceDefinition definition = effective.definitions().get(InstanceName.resource(name));
          if (definition != null
              && definition.agent() != null
              && !transients.containsKey(NodeDocument.Transients.SCORE + name)) {
            scores.put(name, AttributeValue.promotionScore(score));
          }
        });
    return scores;
  }

  /** A score among the attributes may be newer than the reported one: another node can set it. */
  private static SortedMap<String, ResourceState> scored(
      SortedMap<String, ResourceState> reported,
      Map<String, String> transients,
      Map<String, Integer> lasting) {
    if (transients.isEmpty() && lasting.isEmpty()) {
      return reported;
    }
    TreeMap<String, ResourceState> states = new TreeMap<>(reported);
    states.replaceAll((name, state) -> {
      String text = transients.get(NodeDocument.Transients.SCORE + name);
      Integer score =
          text == null ? lasting.get(name) : Integer.valueOf(AttributeValue.promotionScore(text));
      return score == null || !state.phase().isPossiblyActive() ? state : state.withScore(score);
    });
    return states;
  }

  /** A start that ends JVMs counts as failed wherever it could be tried. What runs, stays. */
  private static NodeState holdingBack(NodeState node, List<CrashedStart> crashes, Instant now) {
    SortedMap<String, ResourceState> held = new TreeMap<>();
    for (CrashedStart crash : crashes) {
      ResourceState state = node.resource(crash.name());
      if (state.phase().isPossiblyActive()
          || !node.agents().contains(InstanceName.resource(crash.name()))) {
        continue;
      }
      int turn = crash.nodes().indexOf(node.name());
      if (crash.heldUntil(now) != null && crash.concerns(node.name())) {
        held.put(crash.name(), failedStart(crash, crash.token(), false, now));
      } else if (crash.avoidedUntil(now) != null && turn >= 0 && state.failure() == null) {
        // The lowest token is tried first, so the nodes that died take turns.
        long token = crash.token() - (crash.nodes().size() - 1 - turn);
        held.putIfAbsent(crash.name(), failedStart(crash, token, true, now));
      }
    }
    if (held.isEmpty()) {
      return node;
    }
    SortedMap<String, ResourceState> all = new TreeMap<>(node.resources());
    all.putAll(held);
    return node.withResources(all);
  }

  private static ResourceState failedStart(
      CrashedStart crash, long token, boolean due, Instant now) {
    Failure.Retry retry =
        new Failure.Retry(crash.retryAt(), due, /* spent= */ false, /* afterDeath= */ true);
    Failure failure =
        new Failure(Operation.START, OnFail.RESTART, false, crash.reason(now), crash.at(), retry);
    return new ResourceState(ResourceState.Phase.STOPPED, token, Score.INFINITY, failure);
  }
}
