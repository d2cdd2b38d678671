package io.pacekeeper.store.json;

import io.pacekeeper.api.ResourceDefinition;
import io.pacekeeper.api.ResourceNeeds;
import io.pacekeeper.core.document.HealthOptions;
import io.pacekeeper.core.document.HealthOptions.Thresholds;
import io.pacekeeper.core.document.HealthStrategy;
import io.pacekeeper.core.document.PlacementOptions;
import io.pacekeeper.core.document.PlacementStrategy;
import org.jspecify.annotations.Nullable;

/** The JSON format of the placement strategy, node health and the needs of resources. */
final class PlacementFormats {
  private PlacementFormats() {}

  static void write(JsonWriter out, PlacementOptions options) {
    PlacementOptions absent = PlacementOptions.DEFAULTS;
    out.word("placementStrategy", options.strategy(), absent.strategy())
        .objectUnlessEmpty("nodeHealth", health(options.health(), absent.health()));
  }

  private static JsonWriter health(HealthOptions health, HealthOptions absent) {
    return JsonWriter.empty()
        .word("strategy", health.strategy(), absent.strategy())
        .number("base", health.base(), absent.base())
        .number("green", health.green(), absent.green())
        .number("yellow", health.yellow(), absent.yellow())
        .number("red", health.red(), absent.red())
        .objectUnlessEmpty("heap", thresholds(health.heap()))
        .objectUnlessEmpty("load", thresholds(health.load()))
        .text("dampening", health.dampening(), absent.dampening());
  }

  private static JsonWriter thresholds(Thresholds thresholds) {
    return JsonWriter.empty()
        .number("yellow", thresholds.yellow(), 0)
        .number("red", thresholds.red(), 0);
  }

  static PlacementOptions options(JsonReader fields) {
    PlacementOptions absent = PlacementOptions.DEFAULTS;
    JsonReader health = fields.objectOrNull("nodeHealth");
    return new PlacementOptions(
        fields.word("placementStrategy", PlacementStrategy.class, absent.strategy()),
        health == null ? absent.health() : health(health, absent.health()));
  }

  private static HealthOptions health(JsonReader fields, HealthOptions absent) {
    return new HealthOptions(
        fields.word("strategy", HealthStrategy.class, absent.strategy()),
        fields.integer("base", absent.base()),
        fields.integer("green", absent.green()),
        fields.integer("yellow", absent.yellow()),
        fields.integer("red", absent.red()),
        thresholds(fields.objectOrNull("heap")),
        thresholds(fields.objectOrNull("load")),
        fields.duration("dampening", absent.dampening()));
  }

  private static Thresholds thresholds(@Nullable JsonReader fields) {
    return fields == null
        ? Thresholds.OFF
        : new Thresholds(fields.integer("yellow", 0), fields.integer("red", 0));
  }

  static void write(JsonWriter out, ResourceDefinition resource) {
    out.numbers("utilization", resource.needs().utilization())
        .flag("allowUnhealthyNodes", resource.needs().allowUnhealthyNodes(), false);
  }

  static ResourceNeeds needs(JsonReader resource) {
    return new ResourceNeeds(
        resource.integers("utilization"), resource.flag("allowUnhealthyNodes", false));
  }
}
