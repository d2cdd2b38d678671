package io.pacekeeper.core.whatif;

import io.pacekeeper.api.Operation;
import io.pacekeeper.core.cib.Cib;
import io.pacekeeper.core.document.OrderedAction;
import io.pacekeeper.core.document.ResourceState.Phase;
import io.pacekeeper.core.policy.report.SimulationText;
import io.pacekeeper.core.policy.report.SimulationText.Row;
import io.pacekeeper.core.scheduler.Inspection;
import io.pacekeeper.core.scheduler.Transition.Action;
import io.pacekeeper.core.scheduler.Transition.ResourceAction;
import io.pacekeeper.core.whatif.ActivePlaces.Place;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Turns the actions that a live cluster has planned or postponed into lines for {@link
 * SimulationText}. The policy engine has such a list too, but that is only a draft, in which the
 * scheduler then adds, drops and delays actions.
 *
 * <p>A {@code Fence} line means that the cluster waits until that node is fenced.
 */
final class SummaryLines {
  /** The details that the verb already implies. */
  private static final Set<String> PLAIN =
      Set.of("", OrderedAction.INACTIVE, "to be promoted", "restart");

  private static final List<Operation> BY_WEIGHT =
      List.of(Operation.STOP, Operation.START, Operation.PROMOTE, Operation.DEMOTE);

  private static final int MIN_NAME_WIDTH = 5;

  private final ActivePlaces places;
  private final List<String> lines = new ArrayList<>();
  private final List<Row> changes = new ArrayList<>();

  /** All actions for one resource or node. */
  private static final class Steps {
    final String name;
    final List<ResourceAction> actions = new ArrayList<>();

    Steps(String name) {
      this.name = name;
    }

    List<String> nodes(Operation operation) {
      return actions.stream()
          .filter(action -> action.operation() == operation)
          .map(ResourceAction::node)
          .toList();
    }
  }

  private SummaryLines(Cib cib) {
    this.places = new ActivePlaces(cib);
  }

  static List<String> of(Cib cib, Inspection inspection) {
    SummaryLines summary = new SummaryLines(cib);
    Map<String, Steps> all = new LinkedHashMap<>();
    for (Action action : inspection.transition().actions()) {
      if (action instanceof ResourceAction it) {
        String name = it.resource();
        // Instances of anonymous clones start or stop, but never move.
        String key = summary.places.isOneOfMany(name) ? name + ' ' + it.node() : name;
        all.computeIfAbsent(key, any -> new Steps(name)).actions.add(it);
      } else {
        summary.lines.add("Fence " + action.node() + " '" + action.reason() + "'");
      }
    }
    all.values().forEach(summary::add);
    inspection.withheld().stream()
        .map(step ->
            row(
                "Wait",
                step.resource(),
                word(step.operation()) + " " + step.node(),
                "something else is under way"))
        .forEach(summary.changes::add);
    inspection.held().entrySet().stream()
        .filter(held -> held.getValue().unsure())
        .map(held -> summary.leftAlone(held.getKey(), held.getValue().reason()))
        .forEach(summary.changes::add);
    summary.lines.addAll(SimulationText.table(summary.changes, MIN_NAME_WIDTH, 0));
    return summary.lines;
  }

  private static String word(Operation operation) {
    return operation.name().toLowerCase(Locale.ROOT);
  }

  private Row leftAlone(String name, String reason) {
    String nodes =
        places.allOf(name).stream()
            .filter(Place::isUnsure)
            .map(place -> place.node().name())
            .distinct()
            .collect(Collectors.joining(", "));
    return row("Leave", name, nodes, "it " + reason);
  }

  private void add(Steps steps) {
    List<String> stops = steps.nodes(Operation.STOP);
    List<String> starts = steps.nodes(Operation.START);
    boolean promotes = !steps.nodes(Operation.PROMOTE).isEmpty();
    boolean demotes = !steps.nodes(Operation.DEMOTE).isEmpty();
    String reason = reason(steps.actions);
    if (!starts.isEmpty()) {
      String to = starts.get(0);
      if (stops.isEmpty()) {
        boolean promoted = promotes && steps.nodes(Operation.PROMOTE).contains(to);
        String details = promoted ? "Stopped -> Promoted " + to : to;
        changes.add(row(promoted ? "Promote" : "Start", steps.name, details, reason));
      } else {
        boolean failed = stops.stream().anyMatch(node -> failed(steps.name, node));
        boolean stays = stops.equals(List.of(to));
        String move =
            steps.actions.stream().anyMatch(ResourceAction::migrates) ? "Migrate" : "Move";
        String verb = failed ? "Recover" : stays ? "Restart" : move;
        String details = stays ? to : String.join(", ", stops) + " -> " + to;
        changes.add(row(verb, steps.name, details, reason));
      }
    } else if (!stops.isEmpty()) {
      for (String node : stops) {
        String role = promoted(steps.name, node) ? "Promoted " : "";
        changes.add(row("Stop", steps.name, role + node, reason));
      }
    } else if (promotes && demotes) {
      String node = steps.nodes(Operation.PROMOTE).get(0);
      changes.add(row("Re-promote", steps.name, node, reason));
    } else if (promotes) {
      for (String node : steps.nodes(Operation.PROMOTE)) {
        changes.add(row("Promote", steps.name, "Unpromoted -> Promoted " + node, reason));
      }
    } else if (demotes) {
      for (String node : steps.nodes(Operation.DEMOTE)) {
        changes.add(row("Demote", steps.name, "Promoted -> Unpromoted " + node, reason));
      }
    }
  }

  /** Returns the reason of the line: that of a stop comes first, as the start follows from it. */
  private static String reason(List<ResourceAction> actions) {
    for (Operation operation : BY_WEIGHT) {
      for (ResourceAction action : actions) {
        if (action.operation() == operation && !PLAIN.contains(action.reason())) {
          return action.reason();
        }
      }
    }
    return "";
  }

  private boolean failed(String name, String node) {
    return places.of(name).stream()
        .anyMatch(place ->
            place.node().name().equals(node)
                && place.state().phase() == Phase.FAILED
                && !place.state().outdated());
  }

  private boolean promoted(String name, String node) {
    return places.of(name).stream()
        .filter(place -> place.node().name().equals(node))
        .anyMatch(Place::isPromoted);
  }

  private static Row row(String verb, String name, String details, String reason) {
    return new Row(verb, name, details, reason.isEmpty() ? "" : ": " + reason);
  }
}
