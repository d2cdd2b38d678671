package io.pacekeeper.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** The fields in which releases up to 0.11.0 hid some resources from older nodes. */
public final class FormerFields {
  private FormerFields() {}

  /** Returns a copy in which those resources stand among the others, as they are written today. */
  public static ObjectNode merged(ObjectNode document) {
    ObjectNode copy = document.deepCopy();
    for (String field : List.of("resourcesOfFeatureSet5", "jobsOfServices")) {
      for (JsonNode parent : copy.findParents(field)) {
        ObjectNode application = (ObjectNode) parent;
        application.withObjectProperty("resources").setAll((ObjectNode) application.remove(field));
      }
    }
    return copy;
  }
}
