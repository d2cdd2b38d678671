package io.pacekeeper.cli.simulate;

import io.pacekeeper.core.policy.graph.GraphAction;
import io.pacekeeper.core.policy.simulate.Simulation;
import io.pacekeeper.core.policy.working.Action;
import io.pacekeeper.core.policy.working.WorkingNode;
import io.pacekeeper.core.policy.working.WorkingPrimitive;
import io.pacekeeper.core.policy.working.WorkingResource;
import io.pacekeeper.core.policy.working.WorkingSet;
import io.pacekeeper.store.json.JsonArray;
import io.pacekeeper.store.json.JsonObject;
import io.pacekeeper.store.json.StatusJson;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A simulation as JSON, for programs. The number {@code schema} grows when something that was there
 * changes its name or its meaning.
 *
 * <ul>
 *   <li>{@code complete} says whether the cluster settles within ten transitions, or for a
 *       Pacemaker CIB, whether every action can run.
 *   <li>The instances of an anonymous clone share their {@code id}.
 *   <li>An action's {@code interval} is in ms, or 0 for once. A {@code pseudo} action only orders
 *       others, and {@code after} has the ids of earlier actions.
 *   <li>{@code differences} says how a replay differs from the recorded decision.
 * </ul>
 */
final class SimulationJson {
  private static final int SCHEMA = 1;

  private SimulationJson() {}

  static String of(Simulation simulation) {
    WorkingSet working = simulation.decision().working();
    JsonObject json = begin(simulation.complete(), simulation.decision().transition());
    JsonArray nodes = json.putArray("nodes");
    working.nodes().forEach(node -> add(nodes.addObject(), node));
    JsonArray resources = json.putArray("resources");
    working.resources().forEach(resource -> add(resources, resource));
    JsonArray actions = json.putArray("actions");
    simulation.decision().graph().actions().forEach(each -> add(actions.addObject(), each));
    return text(json);
  }

  /** Returns what is said in the same way of every simulation. */
  static JsonObject begin(boolean complete, List<String> lines) {
    JsonObject json = new JsonObject();
    json.put("schema", SCHEMA);
    json.put("complete", complete);
    JsonArray transition = json.putArray("transition");
    lines.forEach(line -> transition.add(folded(line)));
    return json;
  }

  static String text(JsonObject json) {
    return StatusJson.pretty(json);
  }

  /** Columns make sense only below each other. */
  private static String folded(String line) {
    return line.replaceAll("\\s+", " ");
  }

  private static void add(JsonObject json, WorkingNode node) {
    json.put("name", node.name());
    json.put("online", node.online());
    json.put("unclean", node.unclean());
    json.put("pending", node.pending());
    json.put("standby", node.standby());
    json.put("maintenance", node.maintenance());
    json.put("shutdown", node.shutdown());
  }

  /** Groups and clones are what is in them. */
  private static void add(JsonArray array, WorkingResource resource) {
    resource.children().forEach(child -> add(array, child));
    if (!(resource instanceof WorkingPrimitive)) {
      return;
    }
    JsonObject json = array.addObject();
    json.put("id", resource.id());
    json.put("managed", resource.managed());
    json.put("role", resource.role().text());
    JsonArray nodes = json.putArray("nodes");
    resource.runningOn().forEach(node -> nodes.add(node.name()));
    json.put("nextRole", resource.nextRole().text());
    json.put("nextNode", name(resource.assigned()));
  }

  private static void add(JsonObject json, GraphAction graphAction) {
    Action action = graphAction.action();
    json.put("id", action.id());
    json.put("key", action.key());
    json.put("task", action.task());
    json.put("resource", action.resource() == null ? null : action.resource().id());
    json.put("node", name(action.node()));
    json.put("interval", action.interval());
    json.put("pseudo", action.pseudo());
    json.put("reason", action.reason());
    JsonArray after = json.putArray("after");
    List<Action> triggers = graphAction.triggers();
    triggers.forEach(trigger -> after.add(trigger.id()));
  }

  private static @Nullable String name(@Nullable WorkingNode node) {
    return node == null ? null : node.name();
  }
}
