package io.pacekeeper.store.json;

import io.pacekeeper.api.ClusterStatus;
import io.pacekeeper.api.Explanation;
import io.pacekeeper.api.Score;
import io.pacekeeper.api.internal.ToolApi;
import io.pacekeeper.api.status.InstanceCount;
import io.pacekeeper.api.status.Warning;
import java.time.Instant;

/**
 * Writes a status, an explanation or a history as JSON, in the form that {@code pk} prints and the
 * web page reads. Each component of a record is a field, also if it is null, so a new component
 * needs no edit here. Times are ISO 8601, and constants are in lower case.
 *
 * <p>The actuator does not use this form. Programs rely on its own, which has constants in upper
 * case, and the {@code details} of a node as an object of their own.
 */
@ToolApi
public final class StatusJson {
  private StatusJson() {}

  /** Returns a record or a JSON tree on one line. */
  public static String line(Object value) {
    return JsonTrees.line(value, StatusJson::form);
  }

  /** Returns a record or a JSON tree on as many lines as are readable. */
  public static String pretty(Object value) {
    return JsonTrees.pretty(value, StatusJson::form);
  }

  private static Object form(Object value) {
    return switch (value) {
      case Record record -> fields(record);
      case Enum<?> constant -> JsonWriter.wordOf(constant);
      case Instant time -> time.toString();
      default -> throw JsonTrees.unknown(value);
    };
  }

  /** Returns the fields of a record, so that a caller can add to them or leave some out. */
  public static JsonObject fields(Record value) {
    JsonObject json = JsonObject.ofComponents(value);
    // Where the released form differs from the records.
    return switch (value) {
      case ClusterStatus status ->
          beginningWith(
              json.put("health", status.health())
                  .put("diagnosis", status.diagnosis().orElse(null))
                  .put("problems", status.problems()),
              "stack",
              "health",
              "diagnosis",
              "problems",
              "dc",
              "lastUpdated",
              "lastChange",
              "resourcesConfigured",
              "maintenanceMode",
              "maintenanceClaims",
              "stopAllResources",
              "nodes",
              "resources",
              "instances");
      case ClusterStatus.NodeStatus node -> json.remove("details").putAll(fields(node.details()));
      case ClusterStatus.Activity activity ->
          beginningWith(json, "node", "phase", "role")
              .put("fencingTokenText", activity.fencingTokenText());
      case Explanation _ -> beginningWith(json, "resource", "assignedTo", "summary", "remedy");
      case Explanation.NodeCase node ->
          beginningWith(
                  node.promotion() == null ? json.remove("promotion") : json,
                  "node",
                  "score",
                  "verdict",
                  "remedy")
              .put("score", Score.format(node.score()));
      case Explanation.Promotion promotion ->
          beginningWith(json.remove("obstacle"), "score", "verdict", "remedy")
              .put("score", Score.format(promotion.score()));
      case Explanation.Term term -> json.put("score", Score.format(term.score()));
      case Warning _ -> json.remove("cause", "remedy", "heldBack");
      case InstanceCount _ -> json.remove("cause");
      default -> json;
    };
  }

  private static JsonObject beginningWith(JsonObject json, String... names) {
    JsonObject ordered = new JsonObject();
    for (String name : names) {
      ordered.put(name, json.get(name));
    }
    return ordered.putAll(json);
  }
}
