package io.pacekeeper.cli.shared;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.pacekeeper.api.Explanation;
import io.pacekeeper.api.Explanation.NodeCase;
import io.pacekeeper.api.Explanation.Promotion;
import io.pacekeeper.api.Explanation.Term;
import io.pacekeeper.api.Score;
import io.pacekeeper.core.admin.ClusterLookup;
import java.util.List;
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
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("schema", SCHEMA);
    json.put("resource", explanation.resource());
    json.put("assignedTo", explanation.assignedTo());
    json.put("summary", explanation.summary());
    json.put("remedy", explanation.remedy());
    ArrayNode nodes = json.putArray("nodes");
    for (NodeCase node : explanation.nodes()) {
      ObjectNode one = nodes.addObject().put("node", node.node());
      add(one, node.score(), node.verdict(), node.remedy(), node.terms());
      Promotion promotion = node.promotion();
      if (promotion != null) {
        add(
            one.putObject("promotion"),
            promotion.score(),
            promotion.verdict(),
            promotion.remedy(),
            promotion.terms());
      }
    }
    return DisplayText.json(json);
  }

  private static void add(
      ObjectNode json, int score, String verdict, @Nullable String remedy, List<Term> terms) {
    json.put("score", Score.format(score));
    json.put("verdict", verdict);
    json.put("remedy", remedy);
    ArrayNode all = json.putArray("terms");
    terms.forEach(
        term ->
            all.addObject().put("source", term.source()).put("score", Score.format(term.score())));
  }
}
