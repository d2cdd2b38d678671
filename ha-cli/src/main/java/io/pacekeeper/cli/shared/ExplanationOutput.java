package io.pacekeeper.cli.shared;

import io.pacekeeper.api.Explanation;
import io.pacekeeper.api.Explanation.NodeCase;
import io.pacekeeper.core.admin.ClusterLookup;
import io.pacekeeper.store.json.JsonObject;
import io.pacekeeper.store.json.StatusJson;
import org.jspecify.annotations.Nullable;

/** Restricts an explanation to one node, and formats it as JSON. */
public final class ExplanationOutput {
  private static final int SCHEMA = 1;

  private ExplanationOutput() {}

  /** Returns the part of an explanation about one node, or all of it if the node is null. */
  public static Explanation on(Explanation all, @Nullable String node) {
    if (node == null) {
      return all;
    }
    NodeCase one = all.node(node);
    if (one == null) {
      throw ClusterLookup.unknown(
          "node", node, all.nodes().stream().map(NodeCase::node).sorted().toList());
    }
    return all.only(one);
  }

  /** Returns an explanation as JSON, for programs, with the names that it has in the API. */
  public static String json(Explanation explanation) {
    return StatusJson.pretty(
        new JsonObject().put("schema", SCHEMA).putAll(StatusJson.fields(explanation)));
  }
}
