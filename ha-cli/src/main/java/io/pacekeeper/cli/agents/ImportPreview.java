package io.pacekeeper.cli.agents;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.cib.CibAssembly;
import io.pacekeeper.core.cib.CibAssembly.NodeFacts;
import io.pacekeeper.core.cib.EffectiveResources;
import io.pacekeeper.core.cib.NodeState;
import io.pacekeeper.core.document.DirectivesDocument;
import io.pacekeeper.core.document.MemberDocument;
import io.pacekeeper.core.document.NodeDocument;
import io.pacekeeper.core.document.PromotionState;
import io.pacekeeper.core.document.ResourceState;
import io.pacekeeper.core.policy.rule.Words;
import io.pacekeeper.core.policy.simulate.Simulation;
import io.pacekeeper.core.policy.unpack.Unpacking;
import io.pacekeeper.core.policy.working.ResourceFlag;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.policy.working.WorkingSet;
import io.pacekeeper.core.protocol.InstanceName;
import io.pacekeeper.core.whatif.PlayedDecision;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Compares the placement after an import with Pacemaker's. Both start from the state of the nodes
 * and resources in the CIB's status.
 *
 * <p>The preview ignores failures, locks, pending operations and a lost quorum, because they are
 * not imported. It shows the placement after all transitions, and assumes a promotion score of 1
 * for a promotable instance that has not started yet.
 *
 * @param ours the nodes of each resource under Pacekeeper
 * @param pacemakers the nodes of each resource under Pacemaker
 */
record ImportPreview(
    SortedMap<String, List<String>> ours, SortedMap<String, List<String>> pacemakers) {
  static ImportPreview of(ImportedCluster imported) {
    PacemakerCluster cib = imported.cib();

    Instant now = Instant.ofEpochSecond(cib.decided().now());
    EffectiveResources effective =
        EffectiveResources.of(imported.config(), DirectivesDocument.EMPTY, now);
    SortedMap<String, NodeFacts> facts = new TreeMap<>();
    for (WorkingNode node : Unpacking.unpack(cib.input(), cib.decided().time()).working().nodes()) {
      if (imported.nodes().containsKey(node.name())) {
        facts.put(node.name(), facts(imported, effective, node, now));
      }
    }
    Cib result = PlayedDecision.atRest(CibAssembly.assemble(effective, facts, now), now);
    SortedMap<String, List<String>> ours = new TreeMap<>();
    SortedMap<String, List<String>> theirs = new TreeMap<>();
    for (String id : effective.definitions().keySet()) {
      ours.put(id, new ArrayList<>());
      theirs.put(id, new ArrayList<>());
    }
    for (NodeState node : result.nodes().values()) {
      node.resources()
          .forEach((name, state) -> {
            if (state.phase().isPossiblyActive()) {
              add(ours, InstanceName.resource(name), node.name(), state.isPossiblyPromoted());
            }
          });
    }
    addRunning(Simulation.outcome(cib.input(), cib.decided().time()), theirs);
    return new ImportPreview(ours, theirs);
  }

  /** Adds where the resources run that the map has. */
  static void addRunning(WorkingSet cluster, Map<String, List<String>> theirs) {
    for (WorkingResource top : cluster.resources()) {
      for (WorkingPrimitive one : PacemakerCluster.primitives(top)) {
        one.runningOn()
            .forEach(node -> add(theirs, one.definition().id(), node.name(), isPromoted(one)));
      }
    }
  }

  private static void add(
      Map<String, List<String>> places, String id, String node, boolean promoted) {
    List<String> known = places.get(id);
    if (known != null) {
      known.add(node + (promoted ? " (promoted)" : ""));
      Collections.sort(known);
    }
  }

  private static boolean isPromoted(WorkingPrimitive primitive) {
    return primitive.role() == io.pacekeeper.core.policy.working.Role.PROMOTED;
  }

  private static NodeFacts facts(
      ImportedCluster imported, EffectiveResources effective, WorkingNode node, Instant now) {
    NodeDocument settings = imported.nodes().get(node.name());
    SortedMap<String, ResourceState> states = new TreeMap<>();
    if (!node.online() || node.unclean()) {
      return new NodeFacts(NodeState.Membership.OFFLINE, settings, null, false, states);
    }
    for (WorkingResource running : node.running()) {
      ResourceDefinition definition = effective.definitions().get(running.definition().id());
      if (definition != null && running instanceof WorkingPrimitive one) {
        states.put(definition.isGloballyUnique() ? one.id() : definition.id(), state(one, node));
      }
    }
    if (node.attributes().keySet().stream().anyMatch(name -> name.startsWith("fail-count-"))
        || node.running().stream().anyMatch(one -> one.has(ResourceFlag.FAILED))) {
      imported
          .cib()
          .differences()
          .add("past failures are forgotten: every resource is probed again");
    }
    MemberDocument member =
        new MemberDocument(
            "imported",
            node.name(),
            0,
            "",
            now,
            new TreeSet<>(effective.definitions().keySet()),
            new TreeMap<>(node.attributes()));
    return new NodeFacts(NodeState.Membership.ONLINE, settings, member, node.shutdown(), states);
  }

  private static ResourceState state(WorkingPrimitive primitive, WorkingNode node) {
    String score =
        Stream.of(
                primitive.historyName(),
                primitive.id(),
                primitive.has(ResourceFlag.UNIQUE) ? primitive.id() : primitive.definition().id())
            .map(name -> node.attribute("master-" + name))
            .filter(Objects::nonNull)
            .findFirst()
            .orElse("-1");
    PromotionState promotion =
        new PromotionState(
            isPromoted(primitive) ? PromotionState.Stage.PROMOTED : PromotionState.Stage.UNPROMOTED,
            1,
            Words.score(score));
    return new ResourceState(ResourceState.Phase.STARTED, 1, 0, null, null, promotion);
  }

  /** Returns a line for each resource. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    ours.forEach((id, places) -> {
      List<String> theirs = pacemakers.getOrDefault(id, List.of());
      lines.add(
          id
              + ": "
              + text(places)
              + (places.equals(theirs) ? "" : "; with Pacemaker: " + text(theirs)));
    });
    return lines;
  }

  private static String text(List<String> places) {
    return places.isEmpty() ? "stopped" : String.join(", ", places);
  }
}
