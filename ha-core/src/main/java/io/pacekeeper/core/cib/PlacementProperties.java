package io.pacekeeper.core.cib;

import io.pacekeeper.api.Score;
import io.pacekeeper.core.document.ClusterOptions;
import io.pacekeeper.core.document.HealthOptions;
import io.pacekeeper.core.document.HealthOptions.Thresholds;
import io.pacekeeper.core.document.HealthStrategy;
import io.pacekeeper.core.document.PlacementStrategy;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The cluster properties about the capacity and the health of nodes. */
final class PlacementProperties {
  private static final String OFF = "off";
  private static final Pattern THRESHOLDS =
      Pattern.compile("(?:(\\d{1,5})%?\\s*,\\s*)?(\\d{1,5})%?");

  private PlacementProperties() {}

  static void addTo(SortedMap<String, ClusterProperty> all) {
    ClusterProperty.add(
        all,
        "placement-strategy",
        "How the capacity of nodes affects placement: default (not at all), utilization "
            + "(only nodes with enough capacity), minimal (the same, on as few nodes as possible) "
            + "or balanced (the node with the most capacity left).",
        options -> AttributeValue.wordOf(options.placement().strategy()),
        (edited, value) ->
            edited.placement.strategy = AttributeValue.word(PlacementStrategy.class, value));
    ClusterProperty.add(
        all,
        "node-health-strategy",
        "How the #health-... attributes of a node affect placement: none, migrate-on-red, "
            + "only-green, progressive (the base plus their scores) or custom (the sum of their "
            + "scores).",
        options -> AttributeValue.wordOf(health(options).strategy()),
        (edited, value) ->
            edited.placement.health = AttributeValue.word(HealthStrategy.class, value));
    addScores(all);
    addMeasures(all);
  }

  private static void addScores(SortedMap<String, ClusterProperty> all) {
    ClusterProperty.add(
        all,
        "node-health-base",
        "The initial score of every node with the strategy progressive.",
        options -> Score.format(health(options).base()),
        (edited, value) -> edited.placement.base = AttributeValue.score(value));
    ClusterProperty.add(
        all,
        "node-health-green",
        "The score of green with the strategies progressive and custom.",
        options -> Score.format(health(options).green()),
        (edited, value) -> edited.placement.green = AttributeValue.score(value));
    ClusterProperty.add(
        all,
        "node-health-yellow",
        "The score of yellow with the strategies progressive and custom.",
        options -> Score.format(health(options).yellow()),
        (edited, value) -> edited.placement.yellow = AttributeValue.score(value));
    ClusterProperty.add(
        all,
        "node-health-red",
        "The score of red with the strategies progressive and custom.",
        options -> Score.format(health(options).red()),
        (edited, value) -> edited.placement.red = AttributeValue.score(value));
  }

  private static void addMeasures(SortedMap<String, ClusterProperty> all) {
    ClusterProperty.add(
        all,
        "node-health-heap",
        "The heap usage at which a node sets #health-heap to yellow and to red, such as "
            + "80%,95%; off to disable it.",
        options -> text(health(options).heap()),
        (edited, value) -> edited.placement.heap = thresholds(value));
    ClusterProperty.add(
        all,
        "node-health-load",
        "The load at which a node sets #health-load to yellow and to red, such as "
            + "100%,200%, where 100% keeps all processors busy; off to disable it.",
        options -> text(health(options).load()),
        (edited, value) -> edited.placement.load = thresholds(value));
    ClusterProperty.add(
        all,
        "node-health-dampening",
        "How long the heap usage or load must stay at a level before the node reports it.",
        options -> AttributeValue.durationOf(health(options).dampening()),
        (edited, value) -> edited.placement.dampening = AttributeValue.duration(value));
  }

  private static HealthOptions health(ClusterOptions options) {
    return options.placement().health();
  }

  private static String text(Thresholds thresholds) {
    return thresholds.isOn() ? "%s%%,%s%%".formatted(thresholds.yellow(), thresholds.red()) : OFF;
  }

  private static Thresholds thresholds(String value) {
    if (value.equals(OFF)) {
      return Thresholds.OFF;
    }
    Matcher matcher = THRESHOLDS.matcher(value);
    if (!matcher.matches()) {
      throw new IllegalArgumentException(
          "it must be off, or the thresholds for yellow and red, such as 80%,95%");
    }
    String yellow = matcher.group(1);
    return new Thresholds(
        yellow == null ? 0 : Integer.parseInt(yellow), Integer.parseInt(matcher.group(2)));
  }
}
