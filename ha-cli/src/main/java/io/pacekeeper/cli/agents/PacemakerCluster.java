package io.pacekeeper.cli.agents;

import io.pacekeeper.api.HaException;
import io.pacekeeper.core.policy.PolicyEngine;
import io.pacekeeper.core.policy.model.AttributeSet;
import io.pacekeeper.core.policy.model.ClusterHeader;
import io.pacekeeper.core.policy.model.NodeState;
import io.pacekeeper.core.policy.model.PolicyInput;
import io.pacekeeper.core.policy.rule.RuleContext;
import io.pacekeeper.core.policy.rule.RuleTime;
import io.pacekeeper.core.policy.working.ResourceFlag;
import io.pacekeeper.core.policy.working.WorkingClone;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.policy.working.WorkingSet;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A Pacemaker cluster that is being imported, with the findings of the import.
 *
 * @param decided the cluster after the policy engine has decided as Pacemaker does
 * @param differences the things that Pacekeeper does differently
 * @param unsupported the things that are left out, or will not work
 */
record PacemakerCluster(WorkingSet decided, Set<String> differences, Set<String> unsupported) {
  static PacemakerCluster of(PolicyInput input, Instant now) {
    Long recorded = input.header().executionDate();
    RuleTime time =
        new RuleTime(recorded == null ? now.getEpochSecond() : recorded, ZoneId.systemDefault());
    return new PacemakerCluster(
        PolicyEngine.decide(input.status().isEmpty() ? allOnline(input) : input, time).working(),
        new LinkedHashSet<>(),
        new LinkedHashSet<>());
  }

  /**
   * A CIB without a status, such as the file on disk, is shown as if all its nodes had just
   * started.
   */
  private static PolicyInput allOnline(PolicyInput input) {
    return new PolicyInput(
        new ClusterHeader(
            true, null, input.header().featureSet(), input.header().executionDate(), false),
        input.options(),
        input.nodes(),
        input.resources(),
        input.constraints(),
        input.tags(),
        input.resourceDefaults(),
        input.resourceParameterDefaults(),
        input.operationDefaults(),
        input.tickets(),
        input.nodes().stream()
            .map(node ->
                new NodeState(
                    node.id(),
                    node.name(),
                    "true",
                    "online",
                    "member",
                    "member",
                    List.of(),
                    /* utilization= */ List.of(),
                    List.of()))
            .toList());
  }

  PolicyInput input() {
    return decided.input();
  }

  /** Imports one thing, or notes why that is not possible. */
  void attempt(String what, Runnable work) {
    try {
      work.run();
    } catch (IllegalArgumentException | HaException e) {
      unsupported.add(what + ": " + e.getMessage());
    }
  }

  RuleContext context() {
    return RuleContext.timeOnly(decided.time(), seconds -> {});
  }

  /** Returns the values that hold now. The set with the highest score wins, and then the first. */
  SortedMap<String, String> values(List<AttributeSet> sets, RuleContext context) {
    SortedMap<String, String> values = new TreeMap<>();
    noteRules(sets);
    sets.stream()
        .sorted(Comparator.comparingInt(AttributeSet::score).reversed())
        .filter(set -> set.rules().isEmpty() || context.holdsAny(set.rules()))
        .flatMap(set -> set.attributes().stream())
        .forEach(one -> values.putIfAbsent(one.name(), one.value()));
    values.values().removeIf(value -> value.isEmpty() || value.equals("#default"));
    return values;
  }

  void noteRules(List<AttributeSet> sets) {
    sets.stream()
        .filter(set -> !set.rules().isEmpty())
        .forEach(set ->
            unsupported.add(
                "rule of "
                    + set.id()
                    + ": it is evaluated only once, at the import and without node attributes"));
  }

  /** Returns all instances of all primitives in a resource, in order. */
  static List<WorkingPrimitive> primitives(WorkingResource resource) {
    return resource instanceof WorkingPrimitive primitive
        ? List.of(primitive)
        : resource.children().stream().flatMap(child -> primitives(child).stream()).toList();
  }

  /** Returns all instances of all primitives that are configured. */
  List<WorkingPrimitive> primitives() {
    return decided.resources().stream()
        .filter(top -> !top.has(ResourceFlag.ORPHAN))
        .flatMap(top -> primitives(top).stream())
        .toList();
  }

  /** Returns the name of a resource in Pacekeeper, where a clone is named after its child. */
  static String name(WorkingResource resource) {
    return resource instanceof WorkingClone clone
        ? clone.definition().child().id()
        : resource.definition().id();
  }
}
