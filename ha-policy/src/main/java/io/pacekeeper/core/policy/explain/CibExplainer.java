package io.pacekeeper.core.policy.explain;

import io.pacekeeper.api.Explanation;
import io.pacekeeper.core.policy.PolicyEngine;
import io.pacekeeper.core.policy.explain.PlaceWords.Instances;
import io.pacekeeper.core.policy.model.PolicyInput;
import io.pacekeeper.core.policy.rule.RuleTime;
import io.pacekeeper.core.policy.unpack.Unpacked;
import io.pacekeeper.core.policy.unpack.Unpacking;
import io.pacekeeper.core.policy.working.Action;
import io.pacekeeper.core.policy.working.Actions;
import io.pacekeeper.core.policy.working.Colocation;
import io.pacekeeper.core.policy.working.Reasons;
import io.pacekeeper.core.policy.working.Role;
import io.pacekeeper.core.policy.working.Task;
import io.pacekeeper.core.policy.working.WorkingClone;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.policy.working.WorkingSet;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Explains the placement of a resource in a cluster that is described by a CIB. */
public final class CibExplainer {
  private final WorkingSet working;
  private final Reasons reasons;
  private final Phrases phrases;
  private final WorkingResource resource;
  private final Parts parts;
  private final NodeCases cases;

  private CibExplainer(WorkingSet working, Reasons reasons, WorkingResource resource) {
    this.working = working;
    this.reasons = reasons;
    this.phrases = new CibPhrases(working);
    this.resource = resource;
    this.parts = Parts.of(resource);
    this.cases = NodeCases.of(working, reasons, phrases, resource);
  }

  /**
   * Explains one resource of a cluster as it is at a time.
   *
   * @param name the id of a primitive, a group or a clone; that of an instance means its clone
   * @throws IllegalArgumentException if there is no such resource; it says so in a sentence
   */
  public static Explanation explain(PolicyInput input, String name, RuleTime time) {
    Unpacked unpacked = Unpacking.unpack(input, time);
    WorkingSet working = unpacked.working();
    Reasons reasons = new Reasons();
    working.setReasons(reasons);
    WorkingResource resource = find(working, name);
    PolicyEngine.decide(unpacked, false);
    return new CibExplainer(working, reasons, resource).explain(name);
  }

  private static WorkingResource find(WorkingSet working, String name) {
    WorkingResource exact = working.resourceById(name);
    if (exact != null) {
      return exact.parent() instanceof WorkingClone clone ? clone : exact;
    }
    for (WorkingResource one : working.everyResource()) {
      if (one.definition().id().equals(name)) {
        return one.top();
      }
    }
    throw new IllegalArgumentException(
        "unknown resource %s; known resources: %s"
            .formatted(
                name,
                working.resources().stream()
                    .map(WorkingResource::id)
                    .sorted()
                    .collect(Collectors.joining(", "))));
  }

  private Explanation explain(String name) {
    boolean nowhere = parts.placed().isEmpty();
    String places = String.join(", ", nodes(parts.placed()));
    Remedy remedy = remedy(nowhere);
    return new Explanation(
        resource.id(),
        nowhere ? null : places,
        name + " " + summary() + ".",
        cases.all().stream().map(Verdict::toNodeCase).toList(),
        remedy == null ? null : remedy.words());
  }

  private @Nullable Remedy remedy(boolean nowhere) {
    for (WorkingPrimitive lead : parts.leads()) {
      if (!lead.managed()) {
        return phrases.leftAlone(lead).remedy();
      }
    }
    return nowhere ? cases.remedy() : null;
  }

  private static List<String> names(List<WorkingPrimitive> leads) {
    return leads.stream().map(lead -> String.valueOf(lead.assigned())).toList();
  }

  private static Collection<String> nodes(List<WorkingPrimitive> leads) {
    return leads.stream()
        .map(lead -> String.valueOf(lead.assigned()))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private String summary() {
    if (parts.leads().isEmpty()) {
      return "has nothing in it";
    }
    return parts.whole() == null ? summaryOfOne(parts.leads().get(0)) : summaryOfClone();
  }

  private String summaryOfClone() {
    List<WorkingPrimitive> placed = parts.placed();
    Instances now =
        new Instances(
            active(parts.leads()),
            active(parts.leads().stream().filter(lead -> lead.role() == Role.PROMOTED).toList()));
    if (placed.isEmpty()) {
      return (now.nodes().isEmpty()
              ? "runs nowhere"
              : "is to stop on " + String.join(" and ", now.nodes()) + " and run nowhere")
          + ": "
          + whyNowhere(parts.leads().get(0));
    }
    return PlaceWords.instances(
        now,
        new Instances(
            names(placed),
            names(placed.stream().filter(lead -> lead.nextRole() == Role.PROMOTED).toList())),
        cases.waiting());
  }

  private static List<String> active(List<WorkingPrimitive> leads) {
    return leads.stream()
        .flatMap(lead -> lead.runningOn().stream())
        .map(WorkingNode::name)
        .toList();
  }

  private static boolean isToStop(WorkingPrimitive lead, WorkingNode node) {
    Action stop = Actions.newest(lead, Task.STOP, node);
    return stop != null && !stop.optional();
  }

  private String summaryOfOne(WorkingPrimitive lead) {
    List<WorkingNode> active = lead.runningOn();
    WorkingNode target = lead.assigned();
    if (!lead.managed()) {
      String where = active.isEmpty() ? "runs nowhere" : "is on " + joined(active);
      return where + " and is left alone: it is " + phrases.leftAlone(lead).words();
    }
    Cause blocked = cases.stopWaits();
    if (blocked != null) {
      return PlaceWords.waiting(
          active(List.of(lead)), target == null ? null : target.name(), blocked);
    }
    if (target == null) {
      String where =
          active.isEmpty()
              ? "runs nowhere"
              : "is to stop on " + joined(active) + " and run nowhere";
      return where + ": " + whyNowhere(lead);
    }
    Cause waiting = cases.waiting();
    if (waiting != null
        && (active.isEmpty() || active.stream().anyMatch(node -> isToStop(lead, node)))) {
      String stop = active.isEmpty() ? "" : "is to stop on " + joined(active) + ", ";
      return stop + PlaceWords.waiting(List.of(), target.name(), waiting);
    }
    if (active.isEmpty()) {
      return "is to start on " + target;
    }
    if (!active.equals(List.of(target))) {
      return "is to move from " + joined(active) + " to " + target + ": " + whyMove(active, target);
    }
    Action stop = Actions.newest(lead, Task.STOP, target);
    return stop == null || stop.optional()
        ? "is on " + target + " and stays there"
        : "is to restart on " + target + (stop.reason() == null ? "" : ": " + stop.reason());
  }

  private static String joined(List<WorkingNode> nodes) {
    return nodes.stream().map(WorkingNode::name).collect(Collectors.joining(" and "));
  }

  private String whyMove(List<WorkingNode> active, WorkingNode target) {
    String left = active.get(0).name();
    for (Verdict node : cases.all()) {
      if (node.node().equals(left) && node.score() < 0) {
        return left + " " + node.outcome().words();
      }
    }
    if (active.size() > 1) {
      return "it is active on " + active.size() + " nodes";
    }
    WorkingPrimitive lead = parts.leads().get(0);
    boolean higher =
        lead.allowed().score(target.index()) > lead.allowed().score(active.get(0).index());
    return target + (higher ? " has a higher score" : " has less to carry");
  }

  private String whyNowhere(WorkingPrimitive lead) {
    if (working.options().stopAll()) {
      return "stop-all-resources is on";
    }
    Colocation unpartnered = reasons.unpartnered(lead);
    if (unpartnered != null) {
      return "it has to be with "
          + phrases.name(unpartnered.primary())
          + phrases.reference(unpartnered.id());
    }
    boolean toStop = lead.targetRole() == Role.STOPPED;
    return toStop ? phrases.stopped(lead).words() : "no node can run it";
  }
}
